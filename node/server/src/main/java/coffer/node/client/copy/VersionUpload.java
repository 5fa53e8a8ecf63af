package coffer.node.client.copy;

import coffer.node.client.Answer;
import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.client.listing.Version;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.hc.core5.http.io.entity.EntityTemplate;

/**
 * One version on its way to another store, in one PUT or in parts. A further attempt sends only the
 * missing parts, unless the version has changed: its tags and its lock are fixed when the upload
 * begins. Calls block, and fail with {@link RemoteFailure} or as the {@link Original} does.
 */
public final class VersionUpload {
  private static final long ONE_STREAM_BYTES = 64 << 20;
  private static final int STREAMS = 4;
  private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>[^<]+</UploadId>");

  private final Supplier<SignedClient> client;
  private final String path;
  private final Policy policy;
  private final Map<Integer, String> etags = new ConcurrentHashMap<>();
  private volatile Optional<Begun> begun = Optional.empty();

  /** Stores differ in which of an upload's answers says so. */
  private volatile boolean isEncrypted;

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
      // Only an import is sure to go to a Coffer, which takes gaps.
      parts = checksum.isPresent() && query.isEmpty() ? withoutGaps(parts) : parts;
    }

    /**
     * AWS completes an upload with checksums only if its parts are numbered 1, 2, 3 and so on.
     * Neither the ETag nor the checksum depends on the numbers.
     */
    private static List<PartInfo> withoutGaps(List<PartInfo> parts) {
      return IntStream.range(0, parts.size())
          .mapToObj(at -> new PartInfo(at + 1, parts.get(at).size(), parts.get(at).checksum()))
          .toList();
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
  public record Receipt(Optional<String> versionId, boolean isEncrypted, boolean hasChecksum) {}

  private record Begun(String id, List<Object> description) {}

  /**
   * @param path {@code /BUCKET/KEY}
   */
  public VersionUpload(SignedClient client, String path, Policy policy) {
    this(() -> client, path, policy);
  }

  /**
   * @param client is asked before each request
   */
  public VersionUpload(Supplier<SignedClient> client, String path, Policy policy) {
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
      return receipt(request, put(request, whole, 0, request.query(), request.headers()));
    }
    if (begun.filter(earlier -> !earlier.description().equals(request.description())).isPresent()) {
      abort();
    }
    try {
      var upload = begun.orElseGet(() -> create(request));
      sendParts(request, upload.id());
      return receipt(request, policy.step(() -> complete(request, upload.id())));
    } catch (RemoteFailure failed) {
      if (failed.status() == 404) {
        forget();
      }
      throw failed;
    }
  }

  /** Gives up the parts that were sent, if any. */
  public void abort() {
    begun.ifPresent(upload -> abort(client.get(), path, upload.id()));
    forget();
  }

  /** Aborts an upload, if the destination lets it. */
  public static void abort(SignedClient client, String path, String id) {
    try {
      client.send("DELETE", path, Map.of("uploadId", id));
    } catch (RemoteFailure left) {
      // Its parts stay for the destination's lifecycle rules.
    }
  }

  private Receipt receipt(Request request, Answer last) {
    noteEncryption(last);
    var id =
        last.header("x-amz-version-id")
            .filter(text -> !text.isEmpty() && !text.equals(Version.NULL));
    boolean hasChecksum =
        request
            .checksum()
            .filter(
                sent ->
                    last.header(sent.algorithm().header())
                        .orElseGet(last::text)
                        .contains(sent.value()))
            .isPresent();
    var receipt = new Receipt(id, isEncrypted, hasChecksum);
    forget();
    return receipt;
  }

  private void noteEncryption(Answer answer) {
    if (answer.header(CopyHeaders.ENCRYPTION).isPresent()) {
      isEncrypted = true;
    }
  }

  private void forget() {
    isEncrypted = false;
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
    var answer = policy.step(() -> client.get().send("POST", path, query, headers, new byte[0]));
    var id = uploadId(answer);
    var upload = new Begun(id, request.description());
    noteEncryption(answer);
    begun = Optional.of(upload);
    if (policy.resumes()) {
      findParts(request, id);
    }
    return upload;
  }

  /** Reads nothing else of the answer, which is no XML if the key has a control character. */
  public static String uploadId(Answer created) {
    var found = UPLOAD_ID.matcher(created.text());
    if (!found.find()) {
      throw new IllegalStateException("its answer has no UploadId");
    }
    return XmlElement.parse(found.group().getBytes(StandardCharsets.UTF_8), "UploadId").text();
  }

  private void findParts(Request request, String id) {
    var sizes =
        request.parts().stream().collect(Collectors.toMap(PartInfo::number, PartInfo::size));
    var after = Optional.of("0");
    while (after.isPresent()) {
      var query = Map.of("uploadId", id, "part-number-marker", after.get(), "encoding-type", "url");
      var page = policy.step(() -> client.get().send("GET", path, query)).xml("ListPartsResult");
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
      noteEncryption(answer);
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
    var answer = client.get().send("POST", path, Map.of("uploadId", id), headers, xml.bytes());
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
          client
              .get()
              .upload(
                  path,
                  query,
                  headers,
                  new EntityTemplate(range.size(), null, null, body::writeTo));
      if (answer.header("etag").isEmpty()) {
        throw new IllegalStateException("its answer to a PUT has no ETag");
      }
      return answer;
    }
  }
}
