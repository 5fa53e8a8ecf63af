package coffer.http.console;

import coffer.store.checksum.Hashes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The HTML page of the console and the Content-Security-Policy that fits it. The page's only inline
 * script is the import map, which browsers do not load from a file; the policy allows it by its
 * hash.
 */
final class ConsolePage {
  private static final String IMPORT_MAP = "<script type=\"importmap\">";

  private final String text;
  private final String securityPolicy;

  ConsolePage(String region, String provider) {
    text =
        ConsoleFiles.text("index.html")
            .replace("{region}", escape(region))
            .replace("{provider}", escape(provider));
    int start = text.indexOf(IMPORT_MAP) + IMPORT_MAP.length();
    var imports = text.substring(start, text.indexOf("</script>", start));
    securityPolicy =
        String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self' " + hashSource(imports),
            "style-src 'self'",
            "img-src 'self' blob:",
            "media-src 'self' blob:",
            "connect-src 'self'",
            "frame-src blob:",
            "frame-ancestors 'none'",
            "base-uri 'none'",
            "form-action 'none'",
            "require-trusted-types-for 'script'",
            "trusted-types lit-html coffer-xml");
  }

  /** The page, which tells the console's scripts whether there is a manual to link to. */
  byte[] html(boolean hasManual) {
    return text.replace("data-manual=\"{manual}\"", "data-manual=\"" + hasManual + '"')
        .getBytes(StandardCharsets.UTF_8);
  }

  String securityPolicy() {
    return securityPolicy;
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  /** The entry of a Content-Security-Policy that allows this inline script. */
  static String hashSource(String script) {
    var hash = Hashes.sha256().digest(script.getBytes(StandardCharsets.UTF_8));
    return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
  }
}
