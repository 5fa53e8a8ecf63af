package coffer.http.observe.accesslog;

import coffer.store.text.PercentCoding;
import java.util.List;
import java.util.Locale;

/**
 * The query parameters that hold secrets: signatures of presigned URLs, tokens, passwords and the
 * keys of SSE-C.
 */
final class SecretParameters {
  private static final String MASK = "***";
  private static final String PAGE = "continuation-token";
  private static final List<String> WORDS =
      List.of("signature", "token", "customer-key", "password", "secret", "assertion");

  private SecretParameters() {}

  /** Returns a URL or request line without the values of such parameters. */
  static String masked(String url) {
    int from = url.indexOf('?') + 1;
    if (from == 0) {
      return url;
    }
    var masked = new StringBuilder(url.length()).append(url, 0, from);
    while (from < url.length()) {
      int end = from;
      while (end < url.length() && "&; #".indexOf(url.charAt(end)) < 0) {
        end++;
      }
      int equals = url.indexOf('=', from);
      if (equals >= 0 && equals < end && isSecret(url.substring(from, equals))) {
        masked.append(url, from, equals + 1).append(MASK);
      } else {
        masked.append(url, from, end);
      }
      if (end < url.length()) {
        masked.append(url.charAt(end));
      }
      from = end + 1;
    }
    return masked.toString();
  }

  private static boolean isSecret(String written) {
    var decoded = PercentCoding.decode(written, true);
    if (decoded.isEmpty()) {
      return true;
    }
    var name = decoded.get().toLowerCase(Locale.ROOT);
    for (var word : WORDS) {
      if (name.contains(word) && !name.equals(PAGE)) {
        return true;
      }
    }
    // An identity provider sends the browser back to the console with it.
    return name.equals("code");
  }
}
