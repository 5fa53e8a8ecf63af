package coffer.node.backup.replication;

import coffer.policy.Principal;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.replication.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** The bucket that a rule reads. All calls block. */
record LocalBucket(Bucket bucket, Objects objects, Materializer streams) {
  private static final int BUFFER_BYTES = 64 << 10;

  /** Takes the plaintext of an object piece by piece. */
  interface Writer {
    void write(byte[] bytes, int length) throws IOException;
  }

  /** Empty if the version has been deleted. */
  Optional<Objects.Handle> version(String key, String versionId) {
    try {
      return Waits.of(objects.find(bucket, key, Optional.of(versionId)));
    } catch (StoreException failed) {
      requireAbsence(failed);
      return Optional.empty();
    }
  }

  /** Whether a version that was read earlier is still there, with the same revision. */
  boolean isCurrent(ObjectInfo read) {
    return version(read.key(), read.versionId().orElse("null"))
        .filter(now -> Revision.of(now.info()) == Revision.of(read))
        .isPresent();
  }

  /** The time of a delete marker; empty if it has been deleted. */
  Optional<Instant> marker(String key, String versionId) {
    try {
      Waits.of(objects.info(bucket, key, Optional.of(versionId)));
      return Optional.empty();
    } catch (StoreException failed) {
      requireAbsence(failed);
      return Optional.ofNullable(failed.details().get("Last-Modified")).map(Instant::parse);
    }
  }

  private static void requireAbsence(StoreException failed) {
    switch (failed.failure()) {
      case NO_SUCH_KEY, NO_SUCH_VERSION, DELETE_MARKER -> {}
      default -> throw failed;
    }
  }

  /** A page of versions: the first after a key, or the one that follows {@code before}. */
  Objects.VersionListing page(String prefix, String after, Optional<String> afterId, int limit) {
    var query = new Objects.VersionQuery(bucket, prefix, "", after, afterId, limit);
    return Waits.of(objects.listVersions(query));
  }

  /** Reads as the replication role of the bucket's owner, which the key's policy can deny. */
  Plaintext read(Objects.Handle version, long from, long length) {
    return length == 0
        ? new Plaintext.Whole(ByteString.emptyByteString())
        : Waits.of(
            version.read(
                from,
                length,
                Requester.of(
                    Principal.replication(bucket.account(), bucket.arn(), Instant.now()))));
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

  /** Reads a range for its MD5, in base64. */
  String md5(Objects.Handle version, long from, long length) {
    try {
      var digest = ReplicaHeaders.md5();
      copy(read(version, from, length), (bytes, count) -> digest.update(bytes, 0, count));
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
