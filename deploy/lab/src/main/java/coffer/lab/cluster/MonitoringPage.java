package coffer.lab.cluster;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A page that a node shows without a signature. */
public enum MonitoringPage {
  READY("/-/ready"),
  STATUS("/-/status"),
  METRICS("/-/metrics");

  private static final int TIMEOUT_MS = 3000;
  private static final int OK = 200;

  private final String path;

  MonitoringPage(String path) {
    this.path = path;
  }

  /**
   * Returns the text of the page.
   *
   * @throws IOException if the node does not answer with 200 within three seconds
   */
  public String read(URI endpoint) throws IOException {
    var connection = open(endpoint);
    try {
      if (connection.getResponseCode() != OK) {
        throw new IOException(connection.getURL() + " answers " + connection.getResponseCode());
      }
      try (var body = connection.getInputStream()) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } finally {
      connection.disconnect();
    }
  }

  /**
   * Whether the node answers with 200, and not with another status.
   *
   * @throws IOException if it does not answer within three seconds
   */
  public boolean isOk(URI endpoint) throws IOException {
    var connection = open(endpoint);
    try {
      return connection.getResponseCode() == OK;
    } finally {
      connection.disconnect();
    }
  }

  private HttpURLConnection open(URI endpoint) throws IOException {
    var connection = (HttpURLConnection) endpoint.resolve(path).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    return connection;
  }
}
