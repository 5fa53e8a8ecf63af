package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.stage.Reason;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.peer.tls.TlsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

  /** The trusted authorities of Debian and Alpine, Red Hat, and SUSE. */
  private static final List<Path> OF_SYSTEM =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"));

  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration ANSWER = Duration.ofSeconds(10);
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
    var request =
        HttpRequest.newBuilder(url.resolve(path))
            .timeout(ANSWER)
            .POST(BodyPublishers.ofByteArray(body));
    try {
      headers.forEach(request::header);
    } catch (IllegalArgumentException malformed) {
      // Its message has the value, which may be a secret.
      throw new RootKeyException(name + ": the credentials have characters that no token has");
    }
    var builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    if ("https".equals(url.getScheme())) {
      authority.or(JsonService::ofSystem).ifPresent(file -> builder.sslContext(trusting(file)));
    }
    var client = builder.build();
    try {
      var response =
          client
              .sendAsync(
                  request.build(),
                  BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX))
              .get(CONNECT.plus(ANSWER).toSeconds(), TimeUnit.SECONDS);
      return answer(response);
    } catch (ExecutionException failed) {
      throw failure(failed.getCause() == null ? failed : failed.getCause());
    } catch (TimeoutException late) {
      throw new UnreachableKeyException(name + " does not answer in time", late);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new RootKeyException("interrupted while waiting for " + name, stopping);
    } finally {
      client.shutdownNow();
    }
  }

  private Answer answer(HttpResponse<byte[]> response) {
    JsonNode json;
    try {
      json = JSON.readTree(response.body());
    } catch (IOException notJson) {
      json = JSON.nullNode();
    }
    int status = response.statusCode();
    if (status >= 500 || status == 429) {
      throw new UnreachableKeyException(
          name + " answers with status " + status + reason(json.path("errors").path(0)), null);
    }
    return new Answer(status, json, response.headers().firstValue("Location"));
  }

  /** The text of a service after a colon, fit for one line of a log. */
  static String reason(JsonNode text) {
    var line = text.asText("").strip().replaceAll("[\\p{Cntrl}\\s]+", " ");
    return line.isEmpty()
        ? ""
        : ": " + line.substring(0, Math.min(REASON_CHARS_MAX, line.length()));
  }

  /** The HTTP client wraps a failure of TLS if it already waits for the response. */
  RootKeyException failure(Throwable cause) {
    for (Throwable each = cause; each != null; each = each.getCause()) {
      if (each instanceof CertificateException) {
        return new RootKeyException(
            name
                + ": its certificate is not trusted ("
                + Reason.of(each)
                + "); set ca-file to its certificate authority",
            cause);
      }
      if (each instanceof SSLException && Reason.of(each).contains("nrecognized SSL message")) {
        return new RootKeyException(
            name + " does not use TLS: its URL must begin with http://", cause);
      }
    }
    var reason = cause instanceof HttpTimeoutException ? "timed out" : Reason.of(cause);
    return new UnreachableKeyException(name + " does not answer: " + reason, cause);
  }

  private static Optional<Path> ofSystem() {
    return System.getProperty("javax.net.ssl.trustStore") == null
        ? OF_SYSTEM.stream().filter(Files::isReadable).findFirst()
        : Optional.empty();
  }

  private static SSLContext trusting(Path file) {
    try {
      return TlsContexts.trustingOnly(Files.readAllBytes(file));
    } catch (IOException | CertificateException | TlsException failed) {
      throw new RootKeyException(
          "cannot read the CA certificates in "
              + file
              + " for the root key's seal: "
              + Reason.of(failed),
          failed);
    }
  }
}
