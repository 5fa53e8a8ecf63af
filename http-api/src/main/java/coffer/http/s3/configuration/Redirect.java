package coffer.http.s3.configuration;

import coffer.store.text.Ascii;
import coffer.store.text.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * A redirect to another page, host or protocol. What it does not name stays as in the request.
 *
 * @param protocol {@code http} or {@code https}
 * @param key the new key
 * @param prefix replaces the prefix of the rule; excludes {@code key}
 */
public record Redirect(
    Optional<String> protocol,
    Optional<String> host,
    Optional<String> key,
    Optional<String> prefix,
    int status) {
  /** Characters that have a meaning in a URL, and others that need no encoding. */
  private static final String URL_MARKS = "-._~:/?#[]@!$&'()*+,;=%";

  /**
   * Returns the URL.
   *
   * @param origin protocol and host of the request
   * @param asked the key of the request
   * @param matched the prefix of the rule
   */
  public String location(Origin origin, String asked, String matched) {
    var target =
        key.map(Redirect::url)
            .or(
                () ->
                    prefix.map(
                        with ->
                            url(with)
                                + PercentCoding.encode(asked.substring(matched.length()), true)))
            .orElseGet(() -> PercentCoding.encode(asked, true));
    return protocol.orElse(origin.protocol())
        + "://"
        + host.map(Redirect::url).orElse(origin.host())
        + "/"
        + target;
  }

  /**
   * Protocol and host of a request.
   *
   * @param host with the port
   */
  public record Origin(String protocol, String host) {}

  /**
   * Encodes what cannot stand in a URL. Replacements may have a query of their own, for example
   * {@code resize?key=}.
   */
  public static String url(String text) {
    var url = new StringBuilder(text.length());
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (next & 0xFF);
      if (Ascii.isLowerOrDigit(c) || c >= 'A' && c <= 'Z' || URL_MARKS.indexOf(c) >= 0) {
        url.append(c);
      } else {
        url.append(String.format(Locale.ROOT, "%%%02X", (int) c));
      }
    }
    return url.toString();
  }
}
