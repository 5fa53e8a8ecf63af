package coffer.http.s3.configuration;

import static coffer.http.fakes.Refusals.refusalOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test of website configurations and of the redirects in them. */
final class WebsiteConfigurationTest {
  private static final Redirect.Origin ORIGIN = new Redirect.Origin("http", "site.test:9000");
  private static final String INDEX = "<IndexDocument><Suffix>index.html</Suffix></IndexDocument>";

  private static String document(String content) {
    return "<WebsiteConfiguration>" + content + "</WebsiteConfiguration>";
  }

  private static String rule(String content) {
    return INDEX + "<RoutingRules><RoutingRule>" + content + "</RoutingRule></RoutingRules>";
  }

  private static void check(String content) {
    WebsiteConfiguration.check(document(content).getBytes(StandardCharsets.UTF_8));
  }

  private static String location(String redirect, String key) {
    var content =
        rule(
            "<Condition><KeyPrefixEquals>old/</KeyPrefixEquals></Condition>"
                + "<Redirect>"
                + redirect
                + "</Redirect>");
    check(content);
    var site = WebsiteConfiguration.parse(document(content));
    var found = site.rule(key, OptionalInt.empty()).orElseThrow();
    return found.redirect().location(ORIGIN, key, found.prefix());
  }

  @Test
  void redirectsReplaceWhatTheyName() {
    assertEquals(
        "http://site.test:9000/new/a%20b",
        location("<ReplaceKeyPrefixWith>new/</ReplaceKeyPrefixWith>", "old/a b"));
    assertEquals(
        "http://site.test:9000/a",
        location("<ReplaceKeyPrefixWith></ReplaceKeyPrefixWith>", "old/a"));
    assertEquals(
        "https://other.test/resize?key=a",
        location(
            "<Protocol>https</Protocol><HostName>other.test</HostName>"
                + "<ReplaceKeyPrefixWith>resize?key=</ReplaceKeyPrefixWith>",
            "old/a"));
    assertEquals(
        "http://site.test:9000/gone.html",
        location("<ReplaceKeyWith>gone.html</ReplaceKeyWith>", "old/a"));
    assertEquals("http://o/old/a%0D%0Ab", location("<HostName>o</HostName>", "old/a\r\nb"));
  }

  @Test
  void rulesAreAboutRequestsOrErrors() {
    var site =
        WebsiteConfiguration.parse(
            document(
                rule(
                    "<Condition><HttpErrorCodeReturnedEquals>404</HttpErrorCodeReturnedEquals>"
                        + "</Condition><Redirect><HostName>o</HostName></Redirect>")));
    assertEquals(false, site.rule("a", OptionalInt.empty()).isPresent());
    assertEquals(false, site.rule("a", OptionalInt.of(403)).isPresent());
    assertEquals(true, site.rule("a", OptionalInt.of(404)).isPresent());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<ErrorDocument><Key>e</Key></ErrorDocument>",
        "<IndexDocument><Suffix></Suffix></IndexDocument>",
        "<IndexDocument><Suffix>a/b</Suffix></IndexDocument>",
        INDEX + "<ErrorDocument><Key></Key></ErrorDocument>",
        INDEX + "<RedirectAllRequestsTo><HostName>o</HostName></RedirectAllRequestsTo>",
        "<RedirectAllRequestsTo><HostName></HostName></RedirectAllRequestsTo>",
        "<RedirectAllRequestsTo><HostName>o&#10;Set-Cookie: a</HostName></RedirectAllRequestsTo>",
        "<RedirectAllRequestsTo><HostName>o</HostName><Protocol>ftp</Protocol></RedirectAllRequestsTo>",
        INDEX + "<Unknown/>",
      })
  void invalidConfigurationsAreRefused(String content) {
    refusalOf(() -> check(content));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Redirect/>",
        "<Condition/><Redirect><HostName>o</HostName></Redirect>",
        "<Redirect><ReplaceKeyWith>a</ReplaceKeyWith><ReplaceKeyPrefixWith>b</ReplaceKeyPrefixWith></Redirect>",
        "<Redirect><ReplaceKeyWith>a&#13;&#10;b: c</ReplaceKeyWith></Redirect>",
        "<Redirect><HostName>o</HostName><HttpRedirectCode>200</HttpRedirectCode></Redirect>",
        "<Condition><HttpErrorCodeReturnedEquals>302</HttpErrorCodeReturnedEquals></Condition>"
            + "<Redirect><HostName>o</HostName></Redirect>",
      })
  void invalidRulesAreRefused(String content) {
    check(rule("<Redirect><HostName>o</HostName></Redirect>"));
    refusalOf(() -> check(rule(content)));
  }
}
