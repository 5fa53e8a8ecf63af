package coffer.lab.proxy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a client asks of the proxy (RFC 9110, section 9.3.6).
 *
 * @param connects whether it asks for a tunnel, and not for a page over plain HTTP
 * @param host in lower case, safe to print; empty if the request names none that is valid
 * @param port empty if the request names none
 */
record ProxyRequest(boolean connects, String host, String port) {
  private static final int HEAD_BYTES_MAX = 64 << 10;
  private static final String END = "\r\n\r\n";
  private static final Pattern FIRST_LINE =
      Pattern.compile(
          "(?:(CONNECT) |[A-Z]+ https?://)"
              + "([\\w.-]{1,253}?|\\[[0-9a-fA-F:.]{2,45}])\\.?(?::(\\d{1,5}))?[ /?]");

  /** Reads the head of a request, and no byte of the handshake that may follow it. */
  static ProxyRequest read(InputStream client) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf(END, head.length() - END.length()) < 0) {
      int next = client.read();
      if (next < 0) {
        throw new EOFException("the client closed the connection");
      }
      if (head.length() == HEAD_BYTES_MAX || (head.isEmpty() && !Character.isUpperCase(next))) {
        throw new ProtocolException("not a request in plain HTTP, or one that is too long");
      }
      head.append((char) next);
    }
    var line = FIRST_LINE.matcher(head);
    return line.lookingAt()
        ? new ProxyRequest(
            line.group(1) != null,
            line.group(2).toLowerCase(Locale.ROOT),
            Optional.ofNullable(line.group(3)).orElse(""))
        : new ProxyRequest(false, "", "");
  }

  /** Returns a sentence on why the lab does not serve the request; empty if it does. */
  Optional<String> refusal(AwsHosts hosts, String region) {
    if (host.isEmpty()) {
      return Optional.of("refused a request without a valid host: this port is an HTTPS proxy");
    }
    var onlyHttps =
        Optional.of("the lab answers for it only over HTTPS, with CONNECT to port 443")
            .filter(any -> !connects || !port.equals("443"));
    return hosts
        .refusal(region, host)
        .or(() -> onlyHttps)
        .map(why -> "refused " + host + ": " + why);
  }
}
