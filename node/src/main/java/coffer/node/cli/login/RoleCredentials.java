package coffer.node.cli.login;

import static coffer.node.cli.login.SignOnServer.text;

import coffer.store.text.XmlElement;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;

/** Temporary credentials, and the second since 1970 at which they expire. */
record RoleCredentials(
    String accessKeyId, String secretAccessKey, String sessionToken, long expires) {

  static RoleCredentials of(XmlElement issued) {
    return new RoleCredentials(
        text(issued, "AccessKeyId"),
        text(issued, "SecretAccessKey"),
        text(issued, "SessionToken"),
        Instant.parse(text(issued, "Expiration")).getEpochSecond());
  }

  Instant expiration() {
    return Instant.ofEpochSecond(expires);
  }

  boolean outlast(Duration time) {
    return expiration().isAfter(Instant.now().plus(time));
  }

  /** What the AWS CLI and SDKs expect of a {@code credential_process}. */
  String forProcess() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("Version", 1)
        .put("AccessKeyId", accessKeyId)
        .put("SecretAccessKey", secretAccessKey)
        .put("SessionToken", sessionToken)
        .put("Expiration", expiration().toString())
        .toString();
  }

  @Override
  public String toString() {
    return "RoleCredentials[" + accessKeyId + "]";
  }
}
