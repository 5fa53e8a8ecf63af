package coffer.http.wire;

import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The response of an operation.
 *
 * @param headers in the order to send them; including {@code Content-Type} if there is content
 * @param audited what the operation adds to its audit record; never sent
 */
public record S3Response(
    int status, Map<String, String> headers, Content content, Audited audited) {

  /** The content of a response whose client has left is never run. */
  private static final Duration BEGIN_MAX = Duration.ofSeconds(2);

  public S3Response(int status, Map<String, String> headers, Content content) {
    this(status, headers, content, Audited.NOTHING);
  }

  /**
   * Facts for an audit record, by CloudTrail's names.
   *
   * @param requestParameters from the body of the request
   * @param responseElements of the response, without secrets
   */
  public record Audited(
      Map<String, Object> requestParameters,
      Map<String, Object> responseElements,
      Map<String, Object> additionalEventData) {
    static final Audited NOTHING = new Audited(Map.of(), Map.of(), Map.of());

    /** One element of the request's body. */
    public static Audited request(String name, Object value) {
      return new Audited(Map.of(name, value), Map.of(), Map.of());
    }
  }

  /** The content of a response. */
  public sealed interface Content {}

  /** No content: {@code Content-Length: 0}, or no such header for 204 and 304. */
  public record Empty() implements Content {}

  /** Complete content: XML, JSON or a small object. The array must not be modified. */
  public record Whole(byte[] bytes) implements Content {}

  /** The streamed content of an object. */
  public record Streamed(long length, Source<ByteString, NotUsed> bytes) implements Content {}

  /** Streamed content whose length is not known in advance. */
  public record Chunked(Source<ByteString, NotUsed> bytes) implements Content {}

  /** The response to HEAD: a content length without content. */
  public record LengthOnly(long length) implements Content {}

  public static S3Response empty(int status) {
    return new S3Response(status, Map.of(), new Empty());
  }

  public static S3Response xml(int status, byte[] xml) {
    return new S3Response(status, Map.of("Content-Type", "application/xml"), new Whole(xml));
  }

  /** Returns a copy with an additional header. */
  public S3Response with(String name, String value) {
    var more = new LinkedHashMap<>(headers);
    more.put(name, value);
    return new S3Response(status, more, content, audited);
  }

  /** Returns a copy with other facts for the audit record. */
  public S3Response with(Audited facts) {
    return new S3Response(status, headers, content, facts);
  }

  /** Returns a copy with different content. */
  public S3Response with(Content other) {
    return new S3Response(status, headers, other, audited);
  }

  /** Returns a copy that runs an action, once, when its content has been sent or never will be. */
  public S3Response whenSent(Runnable action) {
    if (!(content instanceof Streamed(var length, var bytes)) || length == 0) {
      action.run();
      return this;
    }
    var begun = new CompletableFuture<NotUsed>();
    var ended = new CompletableFuture<Void>();
    ended.thenRun(action);
    Timeouts.SHARED.unless(begun, BEGIN_MAX.toNanos(), () -> ended.complete(null));
    Source<ByteString, NotUsed> watched =
        bytes.watchTermination(
            (nothing, end) -> {
              begun.complete(nothing);
              end.whenComplete((done, failure) -> ended.complete(null));
              return nothing;
            });
    return with(new Streamed(length, watched));
  }

  public S3Response withAll(Map<String, String> added) {
    var more = new LinkedHashMap<>(headers);
    more.putAll(added);
    return new S3Response(status, more, content, audited);
  }
}
