package coffer.node.status;

import coffer.node.config.StartException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/** The status page: as JSON, and as text for people. */
public final class StatusPage {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private StatusPage() {}

  public static String json(Object status) {
    try {
      return JSON.writeValueAsString(status);
    } catch (JsonProcessingException fault) {
      throw new IllegalStateException("cannot encode the status", fault);
    }
  }

  public static <T> T parse(byte[] json, Class<T> type) {
    try {
      return JSON.readValue(json, type);
    } catch (IOException malformed) {
      throw new IllegalArgumentException("not a status", malformed);
    }
  }

  /**
   * Requests the status from a node.
   *
   * @param url of its S3 port
   * @throws StartException when it does not answer
   */
  public static ClusterStatus ask(URI url) {
    return ask(url, Optional.empty());
  }

  /**
   * Requests the status from a node.
   *
   * @param url of its S3 port
   * @param trust for HTTPS; empty for Java's default authorities
   * @throws StartException when it does not answer
   */
  public static ClusterStatus ask(URI url, Optional<SSLContext> trust) {
    var builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    trust.ifPresent(builder::sslContext);
    try (var client = builder.build()) {
      var request = HttpRequest.newBuilder(url.resolve("/-/status")).timeout(TIMEOUT).build();
      var answer = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
      if (answer.statusCode() != 200) {
        throw new StartException(url + " answers " + answer.statusCode());
      }
      return parse(answer.body(), ClusterStatus.class);
    } catch (SSLHandshakeException refused) {
      throw new StartException(
          "the certificate of "
              + url
              + " is not trusted: --data names the folder of a node of its cluster ("
              + refused.getMessage()
              + ")");
    } catch (IOException | IllegalArgumentException failed) {
      // A port with TLS closes the connection of a client without.
      var hint =
          String.valueOf(failed.getMessage()).contains("received no bytes")
              ? "; if the node has TLS, its address begins with https://"
              : "";
      throw new StartException("no status from " + url + ": " + reason(failed) + hint);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted");
    }
  }

  private static String reason(Exception failed) {
    return failed instanceof ConnectException || failed.getMessage() == null
        ? "no node answers there; start it, or name another with --url"
        : failed.getMessage();
  }

  /** Formats the status for a terminal. */
  public static String text(ClusterStatus status) {
    return StatusText.of(status);
  }
}
