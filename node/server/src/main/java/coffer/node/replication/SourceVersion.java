package coffer.node.replication;

import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.State;
import coffer.policy.Principal;
import coffer.store.checksum.Hashes;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.Provenance;
import coffer.store.object.Requester;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/**
 * A version as a rule may read it. All calls block.
 *
 * @param reader is asked before each read, so that a changed policy also stops an upload in parts
 */
record SourceVersion(
    Objects.Handle handle, ReplicationRule rule, Supplier<Principal> reader, Materializer streams) {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String STORAGE_CLASS = "x-amz-storage-class";

  /** Takes the plaintext of an object piece by piece. */
  interface Writer {
    void write(byte[] bytes, int length) throws IOException;
  }

  ObjectInfo info() {
    return handle.info();
  }

  /** Fails if its key cannot be used, before the destination learns anything about it. */
  void requireKey() {
    var algorithm = info().encryption().algorithm();
    if (algorithm == SseAlgorithm.CUSTOMER) {
      throw new Refusal(Refusal.NOT_ELIGIBLE, CopyHeaders.NEEDS_KEY);
    }
    if (algorithm.usesKms()) {
      // An empty range belongs to none of several parts.
      read(0, info().parts().size() > 1 ? 1 : 0);
    }
  }

  /** The metadata with open checksums. Call it only after {@link #requireKey}. */
  ObjectInfo withChecksums() {
    return info().hasSealedChecksums()
        ? Waits.of(handle.withChecksums(Requester.of(reader.get())))
        : info();
  }

  Plaintext read(long from, long length) {
    return Waits.of(handle.read(from, length, Requester.of(reader.get())));
  }

  void copy(Plaintext plaintext, Writer to) throws IOException {
    if (plaintext instanceof Plaintext.Whole(var content)) {
      to.write(content.toArray(), content.size());
      return;
    }
    var sink = Sink.<ByteString>queue().addAttributes(Attributes.inputBuffer(2, 2));
    var queue = plaintext.bytes().runWith(sink, streams);
    try {
      var buffer = new byte[BUFFER_BYTES];
      for (var next = Waits.of(queue.pull()); next.isPresent(); next = Waits.of(queue.pull())) {
        for (var bytes : next.get().getByteBuffers()) {
          while (bytes.hasRemaining()) {
            int length = Math.min(bytes.remaining(), buffer.length);
            bytes.get(buffer, 0, length);
            to.write(buffer, length);
          }
        }
      }
    } finally {
      queue.cancel();
    }
  }

  /** The MD5 of a range in base64. It is read for that, unless the ETag has it. */
  String md5(long from, long length) {
    boolean hasOwnMd5 =
        info().parts().isEmpty()
            && info().encryption().algorithm() == SseAlgorithm.AES256
            && !info().headers().containsKey(Provenance.SOURCE_VERSION);
    return CopyHeaders.md5OfEtag(info().etag())
        .filter(_ -> hasOwnMd5)
        .orElseGet(() -> computedMd5(from, length));
  }

  private String computedMd5(long from, long length) {
    try {
      var digest = Hashes.md5();
      copy(read(from, length), (bytes, count) -> digest.update(bytes, 0, count));
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** The headers of its tags and its lock. */
  private Map<String, String> state() {
    return CopyHeaders.of(new State(TagSet.of(info()), ObjectLock.of(info().headers())));
  }

  /** The headers that ask for the rule's replica key; empty unless it is under a KMS key. */
  Map<String, String> encryption() {
    var algorithm = info().encryption().algorithm();
    return algorithm.usesKms()
        ? Map.of(
            CopyHeaders.ENCRYPTION,
            algorithm.wireName(),
            CopyHeaders.KMS_KEY,
            rule.replicaKmsKey().orElseThrow())
        : Map.of();
  }

  /**
   * All headers of its replica.
   *
   * @param metadata selects the metadata, and encodes it for the destination
   */
  Map<String, String> headers(UnaryOperator<Map<String, String>> metadata) {
    var headers = state();
    headers.putAll(metadata.apply(info().headers()));
    headers.putAll(encryption());
    rule.storageClass()
        .or(() -> Optional.ofNullable(info().headers().get(STORAGE_CLASS)))
        .ifPresent(name -> headers.put(STORAGE_CLASS, name));
    return headers;
  }
}
