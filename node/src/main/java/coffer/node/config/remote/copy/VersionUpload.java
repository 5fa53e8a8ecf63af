package coffer.node.config.remote.copy;

import coffer.node.config.remote.Answer;
import coffer.node.config.remote.RemoteFailure;
import coffer.node.config.remote.SignedClient;
import coffer.node.config.remote.listing.Version;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.text.XmlWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.io.entity.EntityTemplate;

/**
 * One version on its way to another store, in one PUT or in parts. A further attempt sends only the
 * missing parts, unless the version has changed: its tags and its lock are fixed when the upload
 * begins. Calls block, and fail with {@link RemoteFailure} or as the {@link Original} does.
 */
public final class VersionUpload {
  private static final long ONE_STREAM_BYTES = 64 << 20;
  private static final int STREAMS = 4;

  private final SignedClient client;
  private final String path;
  private final Policy policy;
  private final Map<Integer, String> etags = new ConcurrentHashMap<>();
  private volatile Optional<Begun> begun = Optional.empty();

  /** What the caller decides about an upload in parts. */
  public interface Policy {
    Policy ONE_ATTEMPT = new Policy() {};

    /** Makes one request of the upload, and may repeat it. */
    default Answer step(Supplier<Answer> request) {
      return request.get();
    }

    /** Whether to ask for the parts that an earlier process has sent, which only Coffer finds. */
    default boolean resumes() {
      return false;
    }

    /** Called for each part that the destination has. */
    default void arrived(long bytes) {}
  }

  /**
   * One attempt.
   *
   * @param query empty, or that of an import
   * @param parts empty for one PUT
   * @param checksum that the copy is to have; it is left out unless all parts have theirs
   */
  public record Request(
      Map<String, String> query,
      Map<String, String> headers,
      long size,
      List<PartInfo> parts,
      Optional<Checksum> checksum,
      Original original) {
    public Request {
      checksum =
          parts.stream().allMatch(part -> part.checksum().isPresent())
              ? checksum
              : Optional.empty();
    }

    private Optional<Checksum> checksumOf(PartInfo part) {
      return checksum.flatMap(_ -> part.checksum());
    }

    private List<Object> description() {
      return List.of(query, headers, checksum);
    }
  }

  /**
   * What the destination says of the new version.
   *
   * @param versionId empty for the version {@code null}
   */
  public record Receipt(Optional<String> versionId, boolean isEncrypted) {
    public static Receipt of(Answer answer) {
      return new Receipt(
          answer.header("x-amz-version-id").filter(id -> !id.isEmpty() && !id.equals(Version.NULL)),
          answer.header(CopyHeaders.ENCRYPTION).isPresent());
    }
  }

  private record Begun(String id, List<Object> description, boolean isEncrypted) {}

  /**
   * @param path {@code /BUCKET/KEY}
   */
  public VersionUpload(SignedClient client, String path, Policy policy) {
    this.client = client;
    this.path = path;
    this.policy = policy;
  }

  /** How many parts of an object of this size are sent at once. */
  public static int streams(long bytes) {
    return bytes > ONE_STREAM_BYTES ? STREAMS : 1;
  }

  /** After a failure the parts stay, until the caller tries again or calls {@link #abort}. */
  public Receipt send(Request request) {
    if (request.parts().isEmpty()) {
      var whole = new PartInfo(0, request.size(), request.checksum());
      return Receipt.of(put(request, whole, 0, request.query(), request.headers()));
    }
    if (begun.filter(earlier -> !earlier.description().equals(request.description())).isPresent()) {
      abort();
    }
    try {
      var upload = begun.orElseGet(() -> create(request));
      sendParts(request, upload.id());
      var receipt = Receipt.of(policy.step(() -> complete(request, upload.id())));
      forget();
      return new Receipt(receipt.versionId(), receipt.isEncrypted() || upload.isEncrypted());
    } catch (RemoteFailure failed) {
      if (failed.status() == 404) {
        forget();
      }
      throw failed;
    }
  }

  /** Gives up the parts that were sent, if any. */
  public void abort() {
    try {
      begun.ifPresent(upload -> client.send("DELETE", path, Map.of("uploadId", upload.id())));
    } catch (RemoteFailure left) {
      // They stay for the destination's lifecycle rules.
    }
    forget();
  }

  private void forget() {
    begun = Optional.empty();
    etags.clear();
  }

  private Begun create(Request request) {
    var query = request.query().isEmpty() ? Map.of("uploads", "") : request.query();
    var headers = new HashMap<>(request.headers());
    request
        .checksum()
        .ifPresent(
            whole -> {
              headers.put("x-amz-checksum-algorithm", whole.algorithm().name());
              headers.put("x-amz-checksum-type", whole.type().name());
            });
    var answer = policy.step(() -> client.send("POST", path, query, headers, new byte[0]));
    var id =
        answer
            .xml("InitiateMultipartUploadResult")
            .childText("UploadId")
            .orElseThrow(() -> new IllegalStateException("its answer has no UploadId"));
    var upload = new Begun(id, request.description(), Receipt.of(answer).isEncrypted());
    begun = Optional.of(upload);
    if (policy.resumes()) {
      findParts(request, id);
    }
    return upload;
  }

  private void findParts(Request request, String id) {
    var sizes =
        request.parts().stream().collect(Collectors.toMap(PartInfo::number, PartInfo::size));
    var after = Optional.of("0");
    while (after.isPresent()) {
      var query = Map.of("uploadId", id, "part-number-marker", after.get(), "encoding-type", "url");
      var page = policy.step(() -> client.send("GET", path, query)).xml("ListPartsResult");
      for (var part : page.children("Part")) {
        int number = Integer.parseInt(part.childText("PartNumber").orElseThrow());
        if (Long.valueOf(part.childText("Size").orElseThrow()).equals(sizes.get(number))) {
          etags.put(number, part.childText("ETag").orElseThrow());
        }
      }
      boolean more = page.childText("IsTruncated").filter("true"::equals).isPresent();
      after = more ? page.childText("NextPartNumberMarker") : Optional.empty();
    }
  }

  private void sendParts(Request request, String id) {
    var left = new ConcurrentLinkedQueue<Runnable>();
    long offset = 0;
    for (var part : request.parts()) {
      long from = offset;
      offset += part.size();
      left.add(() -> sendPart(request, id, part, from));
    }
    var failure = new AtomicReference<RuntimeException>();
    Runnable stream =
        () -> {
          try {
            for (var next = left.poll(); next != null; next = left.poll()) {
              next.run();
            }
          } catch (RuntimeException failed) {
            failure.compareAndSet(null, failed);
            left.clear();
          }
        };
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int each = 0; each < streams(request.size()); each++) {
        threads.execute(stream);
      }
    }
    var first = failure.get();
    if (first != null) {
      throw first;
    }
  }

  private void sendPart(Request request, String id, PartInfo part, long from) {
    if (!etags.containsKey(part.number())) {
      var query = Map.of("uploadId", id, "partNumber", Integer.toString(part.number()));
      var answer = policy.step(() -> put(request, part, from, query, Map.of()));
      etags.put(part.number(), answer.header("etag").orElseThrow());
    }
    policy.arrived(part.size());
  }

  private Answer complete(Request request, String id) {
    var xml = XmlWriter.document("CompleteMultipartUpload");
    for (var part : request.parts()) {
      xml.open("Part")
          .text("PartNumber", Integer.toString(part.number()))
          .text("ETag", etags.getOrDefault(part.number(), ""));
      request
          .checksumOf(part)
          .ifPresent(own -> xml.text("Checksum" + own.algorithm().name(), own.value()));
      xml.close();
    }
    var headers = new HashMap<>(Map.of("x-amz-mp-object-size", Long.toString(request.size())));
    request
        .checksum()
        .filter(whole -> whole.type() == Checksum.Type.FULL_OBJECT)
        .ifPresent(
            whole -> {
              headers.put(whole.algorithm().header(), whole.value());
              headers.put("x-amz-checksum-type", whole.type().name());
            });
    var answer = client.send("POST", path, Map.of("uploadId", id), headers, xml.bytes());
    // A completion that takes long reports its failure after the status 200.
    if (!answer.text().contains("<CompleteMultipartUploadResult")) {
      throw RemoteFailure.refused(500, answer.body());
    }
    return answer;
  }

  private Answer put(
      Request request,
      PartInfo range,
      long from,
      Map<String, String> query,
      Map<String, String> given) {
    var headers = new HashMap<>(given);
    request
        .checksumOf(range)
        .ifPresent(known -> headers.put(known.algorithm().header(), known.value()));
    request.original().md5(from, range.size()).ifPresent(md5 -> headers.put(CopyHeaders.MD5, md5));
    try (var body = request.original().open(from, range.size())) {
      var answer =
          client.upload(
              path, query, headers, new EntityTemplate(range.size(), null, null, body::writeTo));
      if (answer.header("etag").isEmpty()) {
        throw new IllegalStateException("its answer to a PUT has no ETag");
      }
      return answer;
    }
  }
}
