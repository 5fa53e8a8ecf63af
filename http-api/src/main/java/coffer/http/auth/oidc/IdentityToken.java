package coffer.http.auth.oidc;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.SignedJWT;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Arrays;
import java.util.List;

/**
 * An ID token of OpenID Connect: a signed JSON web token (RFC 7519). Only {@link TokenVerifier}
 * tells whether to believe it.
 *
 * @param signed the header and the claims as they were signed
 */
public record IdentityToken(JsonNode header, JsonNode claims, String signed, byte[] signature) {
  private static final int CHARS_MAX = 20_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Parses a token without verifying it.
   *
   * @throws IamException InvalidIdentityToken
   */
  public static IdentityToken parse(String token) {
    var jwt = jwt(token);
    return new IdentityToken(
        JSON.valueToTree(jwt.getHeader().toJSONObject()),
        JSON.valueToTree(jwt.getPayload().toJSONObject()),
        new String(jwt.getSigningInput(), StandardCharsets.UTF_8),
        jwt.getSignature().decode());
  }

  private static SignedJWT jwt(String token) {
    try {
      if (token.length() <= CHARS_MAX) {
        var jwt = SignedJWT.parse(token);
        // Reading the claims checks the types of the registered ones.
        jwt.getJWTClaimsSet();
        return jwt;
      }
    } catch (ParseException | RuntimeException notOne) {
      // Its message may quote the token.
    }
    throw invalid("The ID Token provided is not a valid JWT.");
  }

  SignedJWT jwt() {
    return jwt(signed + "." + Base64URL.encode(signature));
  }

  /** The claim {@code iss}, with the scheme that Google may leave out. */
  public String issuer() {
    var named = claims.path("iss").asText("");
    return named.equals("accounts.google.com") ? "https://" + named : named;
  }

  /** The claim {@code sub}. */
  public String subject() {
    return claims.path("sub").asText("");
  }

  /** The claim {@code aud}. */
  public List<String> audience() {
    return texts("aud");
  }

  /**
   * The clients that the token was issued to. As on AWS, the authorized party ({@code azp}) takes
   * the place of the audience.
   */
  public List<String> clients() {
    var party = texts("azp");
    return party.isEmpty() ? audience() : party;
  }

  /** A claim that is one text or a list; empty if it is missing. */
  public List<String> texts(String claim) {
    var value = claims.path(claim);
    return value.isValueNode() && !value.isNull()
        ? List.of(value.asText())
        : value.valueStream().map(JsonNode::asText).toList();
  }

  static IamException invalid(String message) {
    return new IamException(Code.InvalidIdentityToken, message);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof IdentityToken that
        && signed.equals(that.signed)
        && Arrays.equals(signature, that.signature);
  }

  @Override
  public int hashCode() {
    return signed.hashCode();
  }

  @Override
  public String toString() {
    return "IdentityToken[" + issuer() + "]";
  }
}
