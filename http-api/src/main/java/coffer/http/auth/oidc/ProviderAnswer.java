package coffer.http.auth.oidc;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** What a provider's endpoint of OAuth 2.0 has answered: tokens, or an error (RFC 6749, 5.2). */
public record ProviderAnswer(JsonNode json) {
  private static final int SHOWN_CHARS_MAX = 500;

  public Optional<String> text(String member) {
    return Optional.of(json.path(member).asText("")).filter(text -> !text.isEmpty());
  }

  /** The code of a refusal. Google's device endpoint has another member for an exhausted quota. */
  public Optional<String> error() {
    return text("error").or(() -> text("error_code"));
  }

  /**
   * @throws IamException IDPCommunicationError if it is missing
   */
  public String required(String member) {
    return text(member)
        .orElseThrow(
            () ->
                new IamException(
                    Code.IDPCommunicationError,
                    "The answer of the identity provider has no " + member + "."));
  }

  /**
   * Returns this answer, unless it is an error.
   *
   * @throws IamException IDPRejectedClaim
   */
  public ProviderAnswer accepted() {
    var error = error();
    if (error.isEmpty()) {
      return this;
    }
    var said = error.get() + text("error_description").map(text -> " (" + text + ")").orElse("");
    var advice =
        error.get().endsWith("_client")
            ? " Check sign-on.client-id, sign-on.client-secret-file and the flows that the"
                + " provider allows this client. The device flow may need sign-on.device-client-id."
            : "";
    throw new IamException(
        Code.IDPRejectedClaim,
        "The identity provider refused: %s.%s"
            .formatted(said.substring(0, Math.min(said.length(), SHOWN_CHARS_MAX)), advice));
  }

  @Override
  public String toString() {
    return "ProviderAnswer" + error().stream().toList();
  }
}
