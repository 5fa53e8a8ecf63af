package coffer.http.auth.oidc;

import static coffer.http.fakes.FakeProvider.json;
import static coffer.http.fakes.FakeProvider.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.FakeProvider;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class HttpKeySourceTest {
  @AutoClose private final FakeProvider provider = new FakeProvider();
  private HttpKeySource source = new HttpKeySource(Duration.ofSeconds(30));

  private int keys(String url) {
    return source.fetch(url).toCompletableFuture().join().keys().size();
  }

  private void assertRefused(Code code, String cause) {
    var failure = assertThrows(CompletionException.class, () -> keys(provider.url()));
    var refused = (IamException) StageFailure.cause(failure);
    assertEquals(code, refused.code());
    assertTrue(String.valueOf(refused.getMessage()).contains(cause), refused.getMessage());
  }

  private void configure(Map<String, String> members) {
    provider.once(exchange -> send(exchange, 200, json(members)));
  }

  @Test
  void keysAreDiscovered() {
    assertEquals(1, keys(provider.url()));
    assertEquals(1, keys(provider.url() + "/"));
  }

  @Test
  void configurationOfAnotherIssuerIsNotUsed() {
    var keys = provider.url() + "/keys";
    configure(Map.of("issuer", provider.url() + "/other", "jwks_uri", keys));
    assertRefused(Code.InvalidIdentityToken, "issuer");
    configure(Map.of("jwks_uri", keys));
    assertRefused(Code.InvalidIdentityToken, "issuer");
  }

  @Test
  void keysAreNotFetchedInTheClearFromAnotherMachine() {
    assertFalse(ProviderHttp.mayName(provider.url(), "http://id.invalid/keys"));
    assertTrue(ProviderHttp.mayName(provider.url(), "https://id.invalid/keys"));
  }

  @Test
  void wrongAnswersAreNamed() {
    provider.once(exchange -> send(exchange, 503, ""));
    assertRefused(Code.IDPCommunicationError, "status 503");
    provider.once(exchange -> send(exchange, 200, "<html>"));
    assertRefused(Code.IDPCommunicationError, "not a JSON object");
    configure(Map.of("issuer", provider.url()));
    assertRefused(Code.IDPCommunicationError, "jwks_uri");
    configure(Map.of("issuer", provider.url(), "jwks_uri", provider.url() + "/ keys"));
    assertRefused(Code.IDPCommunicationError, "address");
    configure(Map.of("issuer", provider.url(), "jwks_uri", provider.url() + "/other"));
    assertRefused(Code.IDPCommunicationError, "key set");
    provider.once(exchange -> send(exchange, 200, " ".repeat(256 * 1024 + 1)));
    assertRefused(Code.IDPCommunicationError, "262144");
  }

  @Test
  void answerThatStallsAfterItsHeadersIsGivenUp() {
    source = new HttpKeySource(Duration.ofMillis(300));
    provider.once(
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().flush();
        });
    assertRefused(Code.IDPCommunicationError, "in time");
  }
}
