package coffer.http.s3.configuration;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.XmlBodies;
import coffer.store.text.Ascii;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The website configuration of a bucket. See the AWS pages "PutBucketWebsite" and "Configuring a
 * webpage redirect".
 *
 * @param all the redirect of all requests; excludes everything else
 * @param index the name of the index document in each folder
 * @param error the key of the page for errors
 */
public record WebsiteConfiguration(
    Optional<Redirect> all, Optional<String> index, Optional<String> error, List<Rule> rules) {
  /** The subresource, and the name under which the bucket keeps the document. */
  public static final String NAME = "website";

  private static final int RULES_MAX = 50;
  private static final int TEXT_CHARS_MAX = 1_024;
  private static final int MOVED_PERMANENTLY = 301;
  private static final Set<String> REDIRECT_CODES = Set.of("301", "302", "303", "307", "308");
  private static final Set<String> PROTOCOLS = Set.of("http", "https");

  public WebsiteConfiguration {
    rules = List.copyOf(rules);
  }

  /**
   * A routing rule.
   *
   * @param prefix of the keys it is about; may be empty
   * @param error the status it is about; empty for requests that have not been looked at yet
   */
  public record Rule(String prefix, OptionalInt error, Redirect redirect) {
    private boolean matches(String key, OptionalInt status) {
      return error.equals(status) && key.startsWith(prefix);
    }
  }

  /** Finds the first rule for a key, and for a status if the request has failed. */
  public Optional<Rule> rule(String key, OptionalInt status) {
    return rules.stream().filter(rule -> rule.matches(key, status)).findFirst();
  }

  /** Validates the body of PutBucketWebsite; fails with MalformedXML or InvalidRequest. */
  public static void check(byte[] body) {
    XmlBodies.WEBSITE.read(body);
    parse(new String(body, StandardCharsets.UTF_8));
  }

  /** Parses a stored configuration; fails with the same errors. */
  public static WebsiteConfiguration parse(String xml) {
    var root = XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), "WebsiteConfiguration");
    var all = root.child("RedirectAllRequestsTo");
    if (all.isPresent()) {
      if (root.children().size() > 1) {
        throw invalid(
            "RedirectAllRequestsTo cannot be provided in conjunction with other Routing Rules.");
      }
      var host = text(all.get(), "HostName");
      return new WebsiteConfiguration(
          Optional.of(
              new Redirect(
                  protocol(all.get()),
                  Optional.of(host.orElseThrow(() -> invalid("HostName must not be empty."))),
                  Optional.empty(),
                  Optional.empty(),
                  MOVED_PERMANENTLY)),
          Optional.empty(),
          Optional.empty(),
          List.of());
    }
    var rules =
        root.child("RoutingRules").map(list -> list.children("RoutingRule")).orElse(List.of());
    if (rules.size() > RULES_MAX) {
      throw invalid(
          rules.size()
              + " routing rules provided, the number of routing rules in a website"
              + " configuration is limited to "
              + RULES_MAX
              + ".");
    }
    return new WebsiteConfiguration(
        Optional.empty(),
        Optional.of(index(root)),
        root.child("ErrorDocument").map(WebsiteConfiguration::errorKey),
        rules.stream().map(WebsiteConfiguration::rule).toList());
  }

  private static String index(XmlElement root) {
    var document =
        root.child("IndexDocument")
            .orElseThrow(
                () ->
                    new S3Exception(
                        S3Error.InvalidArgument,
                        "A value for IndexDocument Suffix must be provided if RedirectAllRequestsTo"
                            + " is empty",
                        Map.of("ArgumentName", "IndexDocument", "ArgumentValue", "null")));
    var suffix = text(document, "Suffix").orElse("");
    if (suffix.isEmpty() || suffix.indexOf('/') >= 0) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "The IndexDocument Suffix is not well formed",
          Map.of("ArgumentName", "IndexDocument", "ArgumentValue", suffix));
    }
    return suffix;
  }

  private static String errorKey(XmlElement document) {
    return text(document, "Key")
        .orElseThrow(
            () ->
                new S3Exception(
                    S3Error.InvalidArgument,
                    "The ErrorDocument Key is not well formed",
                    Map.of("ArgumentName", "ErrorDocument", "ArgumentValue", "")));
  }

  private static Rule rule(XmlElement rule) {
    var condition = rule.child("Condition");
    var prefix = condition.flatMap(of -> text(of, "KeyPrefixEquals"));
    var code = condition.flatMap(of -> text(of, "HttpErrorCodeReturnedEquals"));
    if (condition.isPresent() && prefix.isEmpty() && code.isEmpty()) {
      throw invalid(
          "Condition cannot be empty. To redirect all requests without a condition, the condition"
              + " element shouldn't be present.");
    }
    var redirect = rule.child("Redirect").orElseThrow(() -> new S3Exception(S3Error.MalformedXML));
    return new Rule(
        prefix.orElse(""),
        code.map(text -> OptionalInt.of(errorCode(text))).orElseGet(OptionalInt::empty),
        redirect(redirect));
  }

  private static int errorCode(String text) {
    if (text.length() != 3
        || text.charAt(0) != '4' && text.charAt(0) != '5'
        || !Ascii.only(text, Ascii::isDigit)) {
      throw invalid(
          "The provided HTTP error code (" + text + ") is not valid. Valid codes are 4XX or 5XX.");
    }
    return Integer.parseInt(text);
  }

  private static Redirect redirect(XmlElement redirect) {
    var key = text(redirect, "ReplaceKeyWith");
    // An empty prefix removes that of the rule.
    var prefix = redirect.childText("ReplaceKeyPrefixWith").map(WebsiteConfiguration::oneLine);
    if (key.isPresent() && prefix.isPresent()) {
      throw invalid("You can only define ReplaceKeyPrefix or ReplaceKey but not both.");
    }
    var code = text(redirect, "HttpRedirectCode").orElse(Integer.toString(MOVED_PERMANENTLY));
    if (!REDIRECT_CODES.contains(code)) {
      throw invalid(
          "The provided HTTP redirect code ("
              + code
              + ") is not valid. Valid codes are 301, 302, 303, 307 and 308.");
    }
    var host = text(redirect, "HostName");
    var protocol = protocol(redirect);
    if (redirect.children().isEmpty()) {
      throw invalid("Redirect cannot be empty.");
    }
    return new Redirect(protocol, host, key, prefix, Integer.parseInt(code));
  }

  private static Optional<String> protocol(XmlElement element) {
    var protocol = text(element, "Protocol");
    if (protocol.filter(name -> !PROTOCOLS.contains(name)).isPresent()) {
      throw invalid(
          "Invalid protocol, protocol can be http or https. If not defined the protocol will be"
              + " selected automatically.");
    }
    return protocol;
  }

  /** Returns the text of a child; empty if there is none. */
  private static Optional<String> text(XmlElement element, String name) {
    return element
        .childText(name)
        .map(WebsiteConfiguration::oneLine)
        .filter(text -> !text.isEmpty());
  }

  /** Checks a text, which may become part of a header. */
  private static String oneLine(String text) {
    if (text.length() > TEXT_CHARS_MAX) {
      throw invalid("A text is longer than " + TEXT_CHARS_MAX + " characters.");
    }
    if (text.chars().anyMatch(c -> c < ' ' || c == 0x7F)) {
      throw invalid("A text holds control characters.");
    }
    return text;
  }

  private static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }
}
