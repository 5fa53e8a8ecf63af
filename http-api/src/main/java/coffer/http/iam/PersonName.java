package coffer.http.iam;

import coffer.http.auth.oidc.IdentityToken;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.UUID;
import java.util.stream.Stream;

/** What the holder of an ID token is called. */
record PersonName(String shown) {
  private static final int SHOWN_CHARS_MAX = 256;
  private static final int KEPT_CHARS_MAX = 47;

  static PersonName of(IdentityToken token) {
    var name =
        Stream.of("preferred_username", "email", "name")
            .flatMap(claim -> token.texts(claim).stream())
            .filter(text -> !text.isBlank() && text.length() <= SHOWN_CHARS_MAX)
            .findFirst();
    return new PersonName(name.orElse(token.subject()));
  }

  /** As the name of a session. One that has to be changed for this still differs from others. */
  String ofSession() {
    if (shown.matches("[\\w+=,.@-]{2,64}")) {
      return shown;
    }
    var plain =
        Normalizer.normalize(shown, Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^\\w+=,.@-]+", "_");
    var digest = UUID.nameUUIDFromBytes(shown.getBytes(StandardCharsets.UTF_8));
    return "%s-%016x"
        .formatted(
            plain.substring(0, Math.min(plain.length(), KEPT_CHARS_MAX)),
            digest.getLeastSignificantBits());
  }
}
