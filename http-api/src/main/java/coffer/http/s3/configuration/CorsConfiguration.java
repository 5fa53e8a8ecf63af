package coffer.http.s3.configuration;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.XmlBodies;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/** The CORS configuration of a bucket. See the AWS page "Elements of a CORS configuration". */
public record CorsConfiguration(List<Rule> rules) {
  private static final int RULES_MAX = 100;

  /** Each requested header is compared with each allowed one, for anybody who asks. */
  private static final int REQUESTED_MAX = 256;

  private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE", "HEAD");

  private static final String ANY = "*";

  /**
   * A CORS rule. Each origin and header may contain one {@code *} as a wildcard.
   *
   * @param headers the allowed request headers, in lower case
   * @param exposed the response headers that scripts may read
   * @param maxAgeSeconds how long browsers may cache the response to a preflight request
   */
  public record Rule(
      List<String> origins,
      List<String> methods,
      List<String> headers,
      List<String> exposed,
      OptionalInt maxAgeSeconds) {

    /** Whether the rule allows all origins, so that responses need not name one. */
    public boolean isForAll() {
      return origins.contains(ANY);
    }

    private boolean permits(String origin, String method, List<String> requested) {
      if (!methods.contains(method)
          || origins.stream().noneMatch(pattern -> matcher(pattern).test(origin))) {
        return false;
      }
      var left = new ArrayList<>(requested);
      for (int at = 0; at < headers.size() && !left.isEmpty(); at++) {
        left.removeIf(matcher(headers.get(at)));
      }
      return left.isEmpty();
    }
  }

  public CorsConfiguration {
    rules = List.copyOf(rules);
  }

  /** Validates the body of PutBucketCors; fails with MalformedXML or InvalidRequest. */
  public static void check(byte[] body) {
    XmlBodies.CORS.read(body);
    parse(new String(body, StandardCharsets.UTF_8));
  }

  /**
   * Parses a stored configuration, which may be older than the current validation by {@link
   * #check}. Fails with the same errors.
   */
  public static CorsConfiguration parse(String xml) {
    var rules =
        XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), "CORSConfiguration")
            .children("CORSRule");
    if (rules.isEmpty() || rules.size() > RULES_MAX) {
      throw new S3Exception(S3Error.MalformedXML);
    }
    return new CorsConfiguration(rules.stream().map(CorsConfiguration::rule).toList());
  }

  private static Rule rule(XmlElement rule) {
    var origins = texts(rule, "AllowedOrigin");
    var methods = texts(rule, "AllowedMethod");
    if (origins.isEmpty() || methods.isEmpty()) {
      throw new S3Exception(S3Error.MalformedXML);
    }
    for (var method : methods) {
      if (!METHODS.contains(method)) {
        throw invalid(
            "Found unsupported HTTP method in CORS config. Unsupported method is " + method);
      }
    }
    var headers = texts(rule, "AllowedHeader");
    requireOneWildcard("AllowedOrigin", origins);
    requireOneWildcard("AllowedHeader", headers);
    var exposed = texts(rule, "ExposeHeader");
    for (var header : exposed) {
      if (header.contains(ANY)) {
        throw invalid(
            "ExposeHeader \""
                + header
                + "\" contains wildcard. We currently do not support wildcard for ExposeHeader.");
      }
    }
    return new Rule(
        origins,
        methods,
        headers.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList(),
        exposed,
        seconds(rule.childText("MaxAgeSeconds")));
  }

  private static void requireOneWildcard(String element, List<String> patterns) {
    for (var pattern : patterns) {
      if (pattern.indexOf(ANY) != pattern.lastIndexOf(ANY)) {
        throw invalid(element + " \"" + pattern + "\" can not have more than one wildcard.");
      }
    }
  }

  private static OptionalInt seconds(Optional<String> text) {
    if (text.isEmpty()) {
      return OptionalInt.empty();
    }
    try {
      int seconds = Integer.parseInt(text.get().strip());
      if (seconds >= 0) {
        return OptionalInt.of(seconds);
      }
    } catch (NumberFormatException none) {
      throw new S3Exception(S3Error.MalformedXML);
    }
    throw new S3Exception(S3Error.MalformedXML);
  }

  private static List<String> texts(XmlElement rule, String name) {
    return rule.children(name).stream().map(element -> element.text().strip()).toList();
  }

  /**
   * Finds the first rule that permits a cross-origin request.
   *
   * @param requested the names of the request headers, in lower case
   */
  public Optional<Rule> permitting(String origin, String method, List<String> requested) {
    if (requested.size() > REQUESTED_MAX) {
      return Optional.empty();
    }
    return rules.stream().filter(rule -> rule.permits(origin, method, requested)).findFirst();
  }

  private static Predicate<String> matcher(String pattern) {
    int star = pattern.indexOf(ANY);
    if (star < 0) {
      return pattern::equals;
    }
    var start = pattern.substring(0, star);
    var end = pattern.substring(star + 1);
    return text ->
        text.length() >= pattern.length() - 1 && text.endsWith(end) && text.startsWith(start);
  }

  private static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }
}
