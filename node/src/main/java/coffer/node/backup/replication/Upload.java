package coffer.node.backup.replication;

import coffer.node.config.remote.RemoteFailure;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.text.XmlWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;

/**
 * The bytes of one version on their way, in the parts that it has here, so that ETags and checksums
 * come out the same. Each body has a checksum. A further attempt sends only the missing parts,
 * unless the version has changed: its tags and its lock are fixed when the upload begins.
 */
final class Upload {
  private static final long ONE_STREAM_BYTES = 64 << 20;
  private static final int STREAMS = 4;

  private final Link link;
  private final LocalBucket source;
  private final String path;
  private final Map<Integer, String> etags = new ConcurrentHashMap<>();
  private Optional<String> id = Optional.empty();
  private List<Map<String, String>> begunAs = List.of();

  /**
   * One attempt.
   *
   * @param keepsChecksums whether the destination is known to take all of S3's algorithms
   */
  record Request(
      Objects.Handle version,
      Map<String, String> query,
      Map<String, String> headers,
      boolean keepsChecksums) {
    Optional<Checksum> checksum() {
      return version
          .info()
          .checksum()
          .filter(whole -> keepsChecksums)
          .filter(whole -> parts().stream().allMatch(part -> part.checksum().isPresent()));
    }

    List<PartInfo> parts() {
      return version.info().parts();
    }
  }

  Upload(Link link, LocalBucket source, String path) {
    this.link = link;
    this.source = source;
    this.path = path;
  }

  /** How many parts of an object of this size are sent at once. */
  static int streams(long bytes) {
    return bytes > ONE_STREAM_BYTES ? STREAMS : 1;
  }

  void send(Request request) {
    if (request.parts().isEmpty()) {
      var info = request.version().info();
      var headers = new HashMap<>(request.headers());
      var checksum = request.checksum();
      if (checksum.isEmpty()) {
        ReplicaHeaders.knownMd5(info).ifPresent(md5 -> headers.put(ReplicaHeaders.MD5, md5));
      }
      put(request.version(), 0, info.size(), checksum, request.query(), headers);
      return;
    }
    var described = List.of(request.query(), request.headers());
    if (!described.equals(begunAs)) {
      abort();
      begunAs = described;
    }
    try {
      var upload = id.orElseGet(() -> create(request));
      sendParts(request, upload);
      complete(request, upload);
      forget();
    } catch (RuntimeException failure) {
      if (Refusal.is(failure)) {
        abort();
      } else if (failure instanceof RemoteFailure remote && remote.status() == 404) {
        forget();
      }
      throw failure;
    }
  }

  /** Gives up the parts that were sent, if any. */
  void abort() {
    try {
      id.ifPresent(upload -> link.client().send("DELETE", path, Map.of("uploadId", upload)));
    } catch (RemoteFailure left) {
      // They stay for the destination's lifecycle rules.
    }
    forget();
  }

  private void forget() {
    id = Optional.empty();
    etags.clear();
  }

  private String create(Request request) {
    var query = new HashMap<>(request.query());
    if (query.isEmpty()) {
      query.put("uploads", "");
    }
    var headers = new HashMap<>(request.headers());
    request
        .checksum()
        .ifPresent(
            whole -> {
              headers.put("x-amz-checksum-algorithm", whole.algorithm().name());
              headers.put("x-amz-checksum-type", whole.type().name());
            });
    id =
        link.client()
            .send("POST", path, query, headers, new byte[0])
            .xml("InitiateMultipartUploadResult")
            .childText("UploadId");
    return id.orElseThrow(() -> new IllegalStateException("its answer has no UploadId"));
  }

  private void sendParts(Request request, String upload) {
    var missing = new ConcurrentLinkedQueue<Runnable>();
    long offset = 0;
    for (var part : request.parts()) {
      long from = offset;
      offset += part.size();
      if (!etags.containsKey(part.number())) {
        missing.add(() -> sendPart(request, upload, part, from));
      }
    }
    var failure = new AtomicReference<RuntimeException>();
    Runnable stream =
        () -> {
          try {
            for (var next = missing.poll(); next != null; next = missing.poll()) {
              next.run();
            }
          } catch (RuntimeException failed) {
            failure.compareAndSet(null, failed);
            missing.clear();
          }
        };
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int each = 0; each < streams(offset); each++) {
        threads.execute(stream);
      }
    }
    var first = failure.get();
    if (first != null) {
      throw first;
    }
  }

  private void sendPart(Request request, String upload, PartInfo part, long from) {
    var query = Map.of("uploadId", upload, "partNumber", Integer.toString(part.number()));
    var checksum = request.checksum().flatMap(whole -> part.checksum());
    var etag = put(request.version(), from, part.size(), checksum, query, new HashMap<>());
    etags.put(part.number(), etag);
  }

  private void complete(Request request, String upload) {
    var xml = XmlWriter.document("CompleteMultipartUpload");
    for (var part : request.parts()) {
      xml.open("Part")
          .text("PartNumber", Integer.toString(part.number()))
          .text("ETag", etags.getOrDefault(part.number(), ""));
      request
          .checksum()
          .flatMap(whole -> part.checksum())
          .ifPresent(own -> xml.text("Checksum" + own.algorithm().name(), own.value()));
      xml.close();
    }
    var answer =
        link.client().send("POST", path, Map.of("uploadId", upload), Map.of(), xml.bytes());
    // A completion that takes long reports its failure after the status 200.
    if (!answer.text().contains("<CompleteMultipartUploadResult")) {
      throw RemoteFailure.refused(500, answer.body());
    }
  }

  /** Returns the ETag. */
  private String put(
      Objects.Handle version,
      long from,
      long length,
      Optional<Checksum> checksum,
      Map<String, String> query,
      Map<String, String> headers) {
    checksum.ifPresentOrElse(
        known -> headers.put(known.algorithm().header(), known.value()),
        () -> headers.computeIfAbsent(ReplicaHeaders.MD5, _ -> source.md5(version, from, length)));
    var body = new Body(source.read(version, from, length), length);
    return link.client()
        .upload(path, query, headers, body)
        .header("etag")
        .orElseThrow(() -> new IllegalStateException("its answer to a PUT has no ETag"));
  }

  private final class Body extends AbstractHttpEntity {
    private final Plaintext plaintext;
    private final long length;

    Body(Plaintext plaintext, long length) {
      super((String) null, null);
      this.plaintext = plaintext;
      this.length = length;
    }

    @Override
    public void writeTo(OutputStream to) throws IOException {
      source.copy(plaintext, (bytes, count) -> link.write(to, bytes, count));
    }

    @Override
    public long getContentLength() {
      return length;
    }

    @Override
    public InputStream getContent() {
      throw new UnsupportedOperationException("a body is only written");
    }

    @Override
    public boolean isStreaming() {
      return false;
    }

    @Override
    public void close() {
      // Nothing is open before or after the write.
    }
  }
}
