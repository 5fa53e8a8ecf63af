package coffer.node.config.remote;

import coffer.kms.stage.Reason;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A request that a server refused, or did not answer. The message is a sentence for the user. */
public final class RemoteFailure extends RuntimeException {
  private final int status;
  private final String code;
  private final boolean untrusted;

  private RemoteFailure(int status, String code, String message, boolean untrusted) {
    super(message);
    this.status = status;
    this.code = code;
    this.untrusted = untrusted;
  }

  /** A connection that failed, or an answer that ended early. */
  public static RemoteFailure unanswered(URI server, IOException failed) {
    boolean untrusted = CaBundle.isUntrusted(failed);
    var what = untrusted ? " has a certificate that is not trusted: " : " does not answer: ";
    return new RemoteFailure(0, "", server + what + Reason.of(failed), untrusted);
  }

  /** An answer that is an error, in the form of S3, IAM or KMS, or in none. */
  public static RemoteFailure refused(int status, byte[] body) {
    var error =
        parse(body, "Error").or(() -> parse(body, "ErrorResponse").flatMap(e -> e.child("Error")));
    error = error.or(() -> ofJson(body));
    var code = error.flatMap(found -> found.childText("Code")).orElse("");
    var message = error.flatMap(found -> found.childText("Message")).orElse("");
    return new RemoteFailure(
        status,
        code,
        code.isEmpty() ? "HTTP status " + status + " without an S3 error" : code + ": " + message,
        false);
  }

  /** The error of KMS, as S3 would write it. */
  private static Optional<XmlElement> ofJson(byte[] body) {
    try {
      var json = new ObjectMapper().readTree(body);
      var code = new XmlElement("Code", json.path("__type").asText(), List.of());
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

  /** Whether the same request may succeed a moment later. */
  public boolean isPassing() {
    return status == 0 && !untrusted
        || status == 408
        || status == 429
        || status >= 500 && status != 501
        || code.equals("RequestTimeout");
  }
}
