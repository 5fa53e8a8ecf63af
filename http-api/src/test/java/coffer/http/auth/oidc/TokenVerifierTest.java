package coffer.http.auth.oidc;

import static coffer.http.fakes.FakeProvider.RSA;
import static coffer.http.fakes.FakeProvider.json;
import static coffer.http.fakes.FakeProvider.keyPair;
import static coffer.http.fakes.FakeProvider.publicKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.fakes.FakeProvider;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.record.IdentityProvider;
import coffer.stage.StageFailure;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.security.KeyPair;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TokenVerifierTest {
  private static final String URL = "https://id.example.com/realm";
  private static final IdentityProvider PROVIDER =
      new IdentityProvider(
          "000000000000", "id.example.com/realm", URL, List.of("app"), List.of(), 0, Map.of());
  private static final KeyPair CURVE = keyPair("EC", 256);
  private static final String INVALID = Code.InvalidIdentityToken.name();
  private static final String UNREACHABLE = Code.IDPCommunicationError.name();

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private CompletableFuture<ProviderKeys> answer = new CompletableFuture<>();
  private int fetches;

  private final TokenVerifier verifier =
      new TokenVerifier(
          url -> {
            fetches++;
            return answer;
          },
          ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

  @BeforeEach
  void publishKeys() throws ParseException {
    keys(publicKey("r", RSA), publicKey("e", CURVE));
  }

  private void keys(Object... keys) throws ParseException {
    answer = CompletableFuture.completedFuture(ProviderKeys.parse(json(Map.of("keys", keys))));
  }

  private void outage() {
    answer = CompletableFuture.failedFuture(new IamException(Code.IDPCommunicationError, "down"));
  }

  private String claims(Map<String, ?> changed) {
    var claims =
        new HashMap<String, Object>(
            Map.of("iss", URL, "sub", "s", "aud", "app", "exp", now.getEpochSecond() + 60));
    claims.putAll(changed);
    return json(claims);
  }

  private String signed(Map<String, ?> header, KeyPair pair) {
    return verified(FakeProvider.token(header, claims(Map.of()), pair));
  }

  private String withKeyId(String id) {
    return signed(Map.of("alg", "RS256", "kid", id), RSA);
  }

  private String withClaims(Map<String, ?> changed) {
    return verified(FakeProvider.token(Map.of("alg", "RS256"), claims(changed), RSA));
  }

  /** The error code, or the subject of a token that is accepted. */
  private String verified(String token) {
    try {
      var verified = verifier.verify(IdentityToken.parse(token), PROVIDER);
      return verified.thenApply(IdentityToken::subject).toCompletableFuture().getNow("waits");
    } catch (RuntimeException refused) {
      return ((IamException) StageFailure.cause(refused)).code().name();
    }
  }

  @Test
  void algorithmsOfAwsAreVerifiedWithKeyOfTheirId() throws ParseException {
    var larger = keyPair("EC", 384);
    keys(publicKey("r", RSA), publicKey("e", CURVE), publicKey("l", larger));
    assertEquals("s", withKeyId("r"));
    assertEquals("s", signed(Map.of("alg", "RS512", "kid", "r", "typ", "at+jwt"), RSA));
    assertEquals("s", signed(Map.of("alg", "ES256", "kid", "e"), CURVE));
    assertEquals("s", signed(Map.of("alg", "ES384"), larger));
    assertEquals(1, fetches);
    assertEquals(INVALID, withKeyId("e"));
    assertEquals(INVALID, signed(Map.of("alg", "ES384", "kid", "e"), CURVE));
    assertEquals(INVALID, signed(Map.of("alg", "ES256", "kid", "e"), keyPair("EC", 256)));
    assertEquals(INVALID, signed(Map.of("alg", "HS256", "kid", "r"), RSA));
    assertEquals(INVALID, signed(Map.of("alg", "none", "kid", "r"), RSA));
  }

  @Test
  void keyInHeaderIsNotBelieved() {
    var own = keyPair("EC", 256);
    assertEquals(INVALID, signed(Map.of("alg", "ES256", "jwk", publicKey("e", own)), own));
  }

  @Test
  void malformedTokensAreInvalid() {
    var header = Map.of("alg", "RS256");
    var good = FakeProvider.token(header, claims(Map.of()), RSA);
    var twice = claims(Map.of()).replace("}", ",\"sub\":\"admin\"}");
    for (var token :
        List.of(
            "a.b",
            "a.b.c",
            good + ".",
            good.substring(0, good.lastIndexOf('.') + 1),
            FakeProvider.token(header, "[]", RSA),
            FakeProvider.token(header, "null", RSA),
            FakeProvider.token(header, "{\"a\":" + "[".repeat(5000) + "]".repeat(5000) + "}", RSA),
            FakeProvider.token(header, twice, RSA))) {
      assertEquals(INVALID, verified(token), token);
    }
  }

  @Test
  void criticalHeaderIsRefused() {
    assertEquals(INVALID, signed(Map.of("alg", "RS256", "crit", List.of("x"), "x", true), RSA));
    assertEquals(INVALID, signed(Map.of("alg", "RS256", "crit", List.of()), RSA));
  }

  @Test
  void authorizedPartyTakesThePlaceOfTheAudience() {
    assertEquals("s", withClaims(Map.of("aud", List.of("wiki", "app"))));
    assertEquals("s", withClaims(Map.of("aud", "account", "azp", "app")));
    assertEquals(INVALID, withClaims(Map.of("aud", "wiki")));
    assertEquals(INVALID, withClaims(Map.of("aud", List.of("wiki", "app"), "azp", "wiki")));
    assertEquals(INVALID, withClaims(Map.of("aud", List.of(), "azp", "app")));
  }

  @Test
  void timesAndSubjectAreChecked() {
    long second = now.getEpochSecond();
    assertEquals(Code.ExpiredTokenException.name(), withClaims(Map.of("exp", second)));
    assertEquals(INVALID, withClaims(Map.of("exp", "never")));
    assertEquals("s", withClaims(Map.of("nbf", second + 300)));
    assertEquals(INVALID, withClaims(Map.of("nbf", second + 301)));
    assertEquals(INVALID, withClaims(Map.of("iat", second + 301)));
    assertEquals(INVALID, withClaims(Map.of("sub", "")));
  }

  @Test
  void weakAndMalformedKeysAreLeftOut() throws ParseException {
    var weak = keyPair("RSA", 1024);
    var forEncryption = new HashMap<>(publicKey("enc", RSA));
    forEncryption.put("use", "enc");
    var secret = Map.of("kty", "oct", "k", "AAAA");
    keys(Map.of("kty", "RSA"), secret, publicKey("w", weak), forEncryption, publicKey("r", RSA));
    assertEquals("s", withKeyId("r"));
    assertEquals(INVALID, withKeyId("enc"));
    assertEquals(INVALID, signed(Map.of("alg", "RS256", "kid", "w"), weak));
  }

  @Test
  void unknownKeyIsFetchedOnceInTenSeconds() throws ParseException {
    assertEquals("s", withKeyId("r"));
    keys(publicKey("new", RSA));
    assertEquals(INVALID, withKeyId("new"));
    assertEquals(1, fetches);
    now = now.plusSeconds(10);
    assertEquals("s", withKeyId("new"));
    assertEquals(INVALID, withKeyId("r"));
    assertEquals(2, fetches);
  }

  @Test
  void unreachableProviderIsAskedAgainAfterPause() throws ParseException {
    outage();
    assertEquals(UNREACHABLE, withKeyId("r"));
    publishKeys();
    assertEquals(UNREACHABLE, withKeyId("r"));
    now = now.plusSeconds(10);
    assertEquals("s", withKeyId("r"));
  }

  @Test
  void keysOutlastFailedRefreshForTheirHour() {
    assertEquals("s", withKeyId("r"));
    outage();
    now = now.plusSeconds(3599);
    assertEquals(UNREACHABLE, withKeyId("unknown"));
    assertEquals("s", withKeyId("r"));
    now = now.plusSeconds(1);
    assertEquals(UNREACHABLE, withKeyId("r"));
  }

  @Test
  void knownKeysDoNotWaitForRefresh() {
    assertEquals("s", withKeyId("r"));
    answer = new CompletableFuture<>();
    now = now.plusSeconds(10);
    assertEquals("waits", withKeyId("unknown"));
    assertEquals("s", withKeyId("r"));
  }

  @Test
  void onlyGoogleMayLeaveOutTheSchemeOfItsIssuer() {
    var json = JsonNodeFactory.instance;
    Map.of("accounts.google.com", "https://accounts.google.com", "example.com", "example.com")
        .forEach(
            (claim, issuer) -> {
              var claims = json.objectNode().put("iss", claim);
              assertEquals(
                  issuer, new IdentityToken(json.objectNode(), claims, "", new byte[0]).issuer());
            });
  }

  @Test
  void storedProviderWithoutHttpsSignsNobodyIn() {
    assertEquals(PROVIDER, TokenVerifier.requireEncrypted(PROVIDER));
    var plain =
        new IdentityProvider(
            "000000000000", "id.invalid", "http://id.invalid", List.of(), List.of(), 0, Map.of());
    var refusal = assertThrows(IamException.class, () -> TokenVerifier.requireEncrypted(plain));
    assertEquals(Code.IDPCommunicationError, refusal.code());
  }
}
