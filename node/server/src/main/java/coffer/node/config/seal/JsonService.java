package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.outbound.Call;
import coffer.outbound.Call.Reply;
import coffer.outbound.OutboundClient;
import coffer.stage.Reason;
import coffer.trust.Authorities;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * A client of a key service: sends JSON and receives JSON. It connects for each call, since there
 * is one a minute at most, and so uses renewed certificates and addresses.
 *
 * @param name of the key and service, for messages
 * @param authority PEM file of the authorities to trust; empty for those of the operating system,
 *     or else of Java
 */
record JsonService(String name, URI url, Optional<Path> authority) {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Duration TIME_MAX = Duration.ofSeconds(15);
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\t\\x20-\\x7e\\x80-\\xff]*");
  private static final int ANSWER_BYTES_MAX = 64 << 10;
  private static final int REASON_CHARS_MAX = 300;

  /** An answer with a status below 500. Its body is null JSON if it is none. */
  record Answer(int status, JsonNode body, Optional<String> location) {
    boolean isSuccess() {
      return status / 100 == 2;
    }
  }

  /** The body of a request. */
  static byte[] json(Map<String, ?> members) {
    try {
      return JSON.writeValueAsBytes(members);
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /**
   * Sends a request.
   *
   * @param path from the root of the server, encoded
   * @throws UnreachableKeyException if the service does not answer, or only that it is not ready
   * @throws RootKeyException if its certificate is not trusted
   */
  Answer post(String path, Map<String, String> headers, byte[] body) {
    if (!headers.values().stream().allMatch(HEADER_VALUE.asMatchPredicate())) {
      throw new RootKeyException(name + ": the credentials have characters that no token has");
    }
    var trust =
        authority
            .or(Authorities::systemFile)
            .filter(_ -> "https".equals(url.getScheme()))
            .map(JsonService::trusting);
    var call = new Call(url.resolve(path), headers, body, TIME_MAX);
    try {
      return answer(OutboundClient.await(OutboundClient.once(call, ANSWER_BYTES_MAX, trust)));
    } catch (SocketTimeoutException late) {
      throw new UnreachableKeyException(name + " does not answer in time", late);
    } catch (InterruptedIOException stopping) {
      throw new RootKeyException("interrupted while waiting for " + name, stopping);
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  private Answer answer(Reply response) {
    JsonNode json;
    try {
      json = JSON.readTree(response.body());
    } catch (IOException notJson) {
      json = JSON.nullNode();
    }
    int status = response.status();
    if (status >= 500 || status == 429) {
      throw new UnreachableKeyException(
          name + " answers with status " + status + reason(json.path("errors").path(0)), null);
    }
    return new Answer(status, json, Optional.ofNullable(response.headers().get("location")));
  }

  /** The text of a service after a colon, fit for one line of a log. */
  static String reason(JsonNode text) {
    var line = text.asText("").strip().replaceAll("[\\p{Cntrl}\\s]+", " ");
    return line.isEmpty()
        ? ""
        : ": " + line.substring(0, Math.min(REASON_CHARS_MAX, line.length()));
  }

  private RootKeyException failure(IOException cause) {
    var reason = Reason.of(cause);
    if (Authorities.isRefusal(cause)) {
      return new RootKeyException(
          "%s: its certificate is not trusted (%s); set ca-file to its certificate authority"
              .formatted(name, reason),
          cause);
    }
    return cause instanceof SSLException && reason.contains("does not use TLS")
        ? new RootKeyException(name + " does not use TLS: its URL must begin with http://", cause)
        : new UnreachableKeyException(name + " does not answer: " + reason, cause);
  }

  private static SSLContext trusting(Path file) {
    try {
      return Authorities.only(Files.readAllBytes(file));
    } catch (IOException | CertificateException failed) {
      throw new RootKeyException(
          "cannot read the CA certificates in "
              + file
              + " for the root key's seal: "
              + Reason.of(failed),
          failed);
    }
  }
}
