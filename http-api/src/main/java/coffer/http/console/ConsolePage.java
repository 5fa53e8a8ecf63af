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

  private final byte[] html;
  private final String securityPolicy;

  ConsolePage(String region, String provider) {
    var text =
        ConsoleFiles.text("index.html")
            .replace("{region}", escape(region))
            .replace("{provider}", escape(provider));
    int start = text.indexOf(IMPORT_MAP) + IMPORT_MAP.length();
    var imports = text.substring(start, text.indexOf("</script>", start));
    html = text.getBytes(StandardCharsets.UTF_8);
    securityPolicy =
        String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self' 'sha256-" + hash(imports) + "'",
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

  byte[] html() {
    return html;
  }

  String securityPolicy() {
    return securityPolicy;
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  private static String hash(String script) {
    return Base64.getEncoder()
        .encodeToString(Hashes.sha256().digest(script.getBytes(StandardCharsets.UTF_8)));
  }
}
