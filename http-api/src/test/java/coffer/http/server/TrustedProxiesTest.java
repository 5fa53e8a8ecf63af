package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import coffer.http.wire.Connection.Route;
import coffer.http.wire.Headers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client that follows from a peer and its headers. */
final class TrustedProxiesTest {
  private static final TrustedProxies PROXIES =
      new TrustedProxies(
          Stream.of("10.0.0.0/8", "fd00::/64")
              .map(block -> TrustedProxies.block(block).orElseThrow())
              .toList());

  private static final Client PROXY = new Client("10.0.0.1", false, Optional.empty(), Route.DIRECT);
  private static final Client PROXY_WITH_TLS =
      new Client("10.0.0.1", true, Optional.of("1.3"), Route.DIRECT);

  /** Header lines between ampersands; {@code for} stands for {@code x-forwarded-for}. */
  private static Headers headers(String lines) {
    var values = new HashMap<String, List<String>>();
    for (var line : lines.split(" & ", -1)) {
      var parts = line.split(":", 2);
      var name = parts[0].equals("forwarded") ? parts[0] : "x-forwarded-" + parts[0];
      values.computeIfAbsent(name, absent -> new ArrayList<>()).add(parts[1].strip());
    }
    return new Headers(values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          for: 192.0.2.7                                           | 192.0.2.7 | false
          proto: HTTPS                                             | 10.0.0.1  | true
          for: 192.0.2.7 & proto: https                            | 192.0.2.7 | true
          for: 192.0.2.7, 203.0.113.9                              | 203.0.113.9 | false
          for: 192.0.2.7 & for: 203.0.113.9                        | 203.0.113.9 | false
          for: 192.0.2.7,203.0.113.9 , 10.2.2.2 & for: fd00::1     | 203.0.113.9 | false
          for: 10.3.3.3, 10.2.2.2                                  | 10.3.3.3  | false
          for: 192.0.2.7:4711                                      | 192.0.2.7 | false
          for: ::ffff:192.0.2.7                                    | 192.0.2.7 | false
          for: 2001:DB8::7                                         | 2001:db8:0:0:0:0:0:7 | false
          for: [2001:db8::7]:443                                   | 2001:db8:0:0:0:0:0:7 | false
          for: "open, 192.0.2.7                                    | 192.0.2.7 | false
          for: 192.0.2.7, unknown & proto: https                   | unknown   | true
          for: 192.0.2.7,                                          | unknown   | false
          for: localhost                                           | unknown   | false
          for: 2130706433                                          | unknown   | false
          for: 192.0.2.07                                          | unknown   | false
          for: 192.0.2.256                                         | unknown   | false
          for: 192.0.2.7 & proto: https, http                      | 192.0.2.7 | false
          for: 192.0.2.7 & proto: https & proto: http              | 192.0.2.7 | false
          for: 192.0.2.7 & proto: http, https                      | 192.0.2.7 | false
          for: 192.0.2.7, 10.2.2.2 & proto: http, https            | 192.0.2.7 | false
          for: 192.0.2.7, 10.2.2.2 & proto: https                  | 192.0.2.7 | true
          proto: on                                                | 10.0.0.1  | false
          forwarded: for=192.0.2.7;proto=https;by=10.0.0.1         | 192.0.2.7 | true
          forwarded: Proto="https"; FOR="192.0.2.7:_port";         | 192.0.2.7 | true
          forwarded: for="[2001:db8::7]:4711"                      | 2001:db8:0:0:0:0:0:7 | false
          forwarded: proto=https                                   | 10.0.0.1  | true
          forwarded: for=192.0.2.7, proto=https                    | 10.0.0.1  | true
          forwarded: for=192.0.2.7;proto=https, for=203.0.113.9    | 203.0.113.9 | false
          forwarded: for=192.0.2.7;proto=https & forwarded: for=10.2.2.2;proto=http | 192.0.2.7 | false
          forwarded: for=192.0.2.7;proto=http, for=10.2.2.2;proto=https | 192.0.2.7 | false
          forwarded: for=192.0.2.7;x=", for=203.0.113.9            | 203.0.113.9 | false
          forwarded: for=203.0.113.9;host="a\\",for=192.0.2.7;x=b" | 203.0.113.9 | false
          forwarded: for=192.0.2.7, for=_hidden;proto=https        | unknown   | true
          forwarded: for=192.0.2.7;for=203.0.113.9;proto=https     | unknown   | false
          forwarded: for=192.0.2.7, nonsense                       | unknown   | false
          forwarded:                                               | unknown   | false
          forwarded: for=192.0.2.7;proto=https & for: 203.0.113.9  | 203.0.113.9 | false
          forwarded: for=192.0.2.7;proto=https & proto: http       | 10.0.0.1  | false
          """)
  void clientIsTheLastHopThatIsNoProxy(String lines, String address, boolean tls) {
    assertEquals(
        new Client(address, tls, Optional.empty(), Route.FORWARDED),
        PROXIES.client(PROXY, headers(lines)));
  }

  @Test
  void otherPeersAreNotBelieved() {
    var claims = headers("for: 192.0.2.7 & proto: https & forwarded: for=192.0.2.7;proto=https");
    var stranger = new Client("203.0.113.9", false, Optional.empty(), Route.DIRECT);
    assertEquals(
        new Client("203.0.113.9", false, Optional.empty(), Route.RELAYED_HTTPS),
        PROXIES.client(stranger, claims));
    assertSame(stranger, PROXIES.client(stranger, new Headers(Map.of())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proto: http                                  | ''  | RELAYED
          proto: https, http                           | ''  | RELAYED
          proto: https & forwarded: for=x;Proto="http" | ''  | RELAYED
          for: 192.0.2.7                               | 1.3 | RELAYED
          host: s3.example.org                         | 1.3 | RELAYED
          forwarded: for=192.0.2.7;proto=https         | 1.3 | RELAYED_HTTPS
          proto: https & tls-version: TLSv1            | 1   | RELAYED_HTTPS
          proto: https & tls-version: TLSv1.4          | 1.3 | RELAYED_HTTPS
          """)
  void anybodyIsBelievedWhoLowersTheTrust(String lines, String version, Route route) {
    var expected = Optional.of(version).filter(text -> !text.isEmpty());
    assertEquals(
        new Client("10.0.0.1", expected.isPresent(), expected, route),
        TrustedProxies.NONE.client(PROXY_WITH_TLS, headers(lines)));
  }

  @Test
  void requestOfTheProxyItselfKeepsItsConnection() {
    assertSame(PROXY_WITH_TLS, PROXIES.client(PROXY_WITH_TLS, new Headers(Map.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "proto: https & tls-version: TLSv1.3 & tls-version: TLSv1.2, true, 1.2",
    "proto: https & tls-version: TLSv1, true, 1",
    "proto: https & tls-version: best, true, ''",
    "proto: https, true, ''",
    "for: 192.0.2.7, true, ''",
    "proto: http & tls-version: TLSv1.3, false, ''"
  })
  void tlsVersionIsNeverThatOfTheProxy(String lines, boolean tls, String version) {
    var client = PROXIES.client(PROXY_WITH_TLS, headers(lines));
    assertEquals(tls, client.tls());
    assertEquals(version, client.tlsVersion().orElse(""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "*", "10/8", "10.0.0.0/33", "10.0.0.0/", "010.0.0.1", "proxy", "::1/129"})
  void blocksAreWrittenInFull(String text) {
    assertEquals(Optional.empty(), TrustedProxies.block(text));
  }
}
