package coffer.node.client;

import coffer.stage.Reason;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import coffer.trust.Authorities;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A request that a server refused, or did not answer. The message is a sentence for the user. */
public final class RemoteFailure extends RuntimeException {
  /** The code of an answer that is longer than a client keeps in memory. */
  public static final String TOO_LONG = "AnswerTooLong";

  private static final Pattern REGION = Pattern.compile("[\\w-]{1,63}");

  private final int status;
  private final String code;
  private final boolean untrusted;
  private final String region;

  private RemoteFailure(int status, String code, String message, boolean untrusted, String region) {
    super(message);
    this.status = status;
    this.code = code;
    this.untrusted = untrusted;
    this.region = region;
  }

  /** A connection that failed, or an answer that ended early. */
  public static RemoteFailure unanswered(URI server, IOException failed) {
    boolean untrusted = Authorities.isRefusal(failed);
    var what = untrusted ? " has a certificate that is not trusted: " : " does not answer: ";
    return new RemoteFailure(0, "", server + what + Reason.of(failed), untrusted, "");
  }

  static RemoteFailure tooLong(int status, int bytesMax) {
    return new RemoteFailure(
        status,
        TOO_LONG,
        TOO_LONG + ": the answer has more than " + bytesMax + " bytes",
        false,
        "");
  }

  /** An answer that is an error, in the form of S3, IAM or KMS, or in none. */
  public static RemoteFailure refused(int status, byte[] body) {
    return refused(new Answer(status, Map.of(), body));
  }

  static RemoteFailure refused(Answer answer) {
    int status = answer.status();
    var body = answer.body();
    var error =
        parse(body, "Error").or(() -> parse(body, "ErrorResponse").flatMap(e -> e.child("Error")));
    error = error.or(() -> ofJson(body));
    var code = error.flatMap(found -> found.childText("Code")).orElse("");
    var message = error.flatMap(found -> found.childText("Message")).orElse("");
    return new RemoteFailure(
        status,
        code,
        code.isEmpty() ? "HTTP status " + status + " without an S3 error" : code + ": " + message,
        false,
        answer
            .header("x-amz-bucket-region")
            .orElse(error.flatMap(found -> found.childText("Region")).orElse("")));
  }

  /** The error of KMS or the admin API, as S3 would write it. */
  private static Optional<XmlElement> ofJson(byte[] body) {
    try {
      var json = new ObjectMapper().readTree(body);
      var code =
          new XmlElement(
              "Code", json.path(json.has("code") ? "code" : "__type").asText(), List.of());
      var message = new XmlElement("Message", json.path("message").asText(), List.of());
      return Optional.of(new XmlElement("Error", "", List.of(code, message)));
    } catch (IOException other) {
      return Optional.empty();
    }
  }

  private static Optional<XmlElement> parse(byte[] body, String root) {
    try {
      return Optional.of(XmlElement.parse(body, root));
    } catch (StoreException other) {
      return Optional.empty();
    }
  }

  /** The HTTP status; 0 if there was no answer. */
  public int status() {
    return status;
  }

  /** The error code, such as {@code NoSuchBucket}; empty if the answer had none. */
  public String code() {
    return code;
  }

  /** The region that the server names as the bucket's, or as its own. */
  public Optional<String> region() {
    return Optional.of(region).filter(REGION.asMatchPredicate());
  }

  /** Whether the same request may succeed a moment later. */
  public boolean isPassing() {
    return status == 0 && !untrusted
        || status == 408
        || status == 429
        || status >= 500 && status != 501
        || code.equals("RequestTimeout");
  }
}
