package coffer.lab.control;

import coffer.lab.fault.Injection;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import coffer.lab.report.ReportPage;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A client of the pages below {@code /-/lab/}. */
public final class LabClient {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration READING_ALL = Duration.ofHours(1);
  private static final Duration LAST_REQUESTS = Duration.ofSeconds(5);
  private static final Duration STEP = Duration.ofMillis(20);

  private final URI endpoint;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /**
   * @param endpoint for all zones
   */
  public LabClient(URI endpoint) {
    this.endpoint = endpoint;
  }

  public URI endpoint() {
    return endpoint;
  }

  /** Injects a fault at once. */
  public void inject(Injection injection) throws IOException {
    send("POST", "faults", injection.toString());
  }

  /** Ends all faults, and waits until the cluster serves again. */
  public void heal() throws IOException {
    send("DELETE", "faults", "");
  }

  /** Begins the report and the random decisions anew. */
  public void restart(String title, long seed) throws IOException {
    var encoded = URLEncoder.encode(title, StandardCharsets.UTF_8);
    send("POST", "report?title=" + encoded + "&seed=" + seed, "");
  }

  /** Makes the requests of applications wait until {@link #release} or {@link #heal}. */
  public void hold() throws IOException {
    send("POST", "hold", "");
  }

  /** Whether a request has arrived during the last {@link #hold}. */
  public boolean holdIsReached() throws IOException {
    return JSON.readTree(send("GET", "hold", "")).path("reached").asBoolean();
  }

  /** Ends a {@link #hold}. */
  public void release() throws IOException {
    send("DELETE", "hold", "");
  }

  public Report report() throws IOException {
    return ReportPage.read(send("GET", "report.json", ""));
  }

  /**
   * Returns the report when all requests are in it that have ended. A client can have its answer a
   * moment earlier, and the lab notices within half a second that a client has gone.
   */
  public Report completeReport() throws IOException, InterruptedException {
    long end = System.nanoTime() + LAST_REQUESTS.toNanos();
    var report = report();
    while (report.inProgress() > 0 && System.nanoTime() < end) {
      Thread.sleep(STEP);
      report = report();
    }
    return report;
  }

  /** Reads all acknowledged objects, and compares them with what was written. */
  public CheckedObjects checkObjects() throws IOException {
    return JSON.readValue(send("POST", "objects", "", READING_ALL), CheckedObjects.class);
  }

  /** Returns the changes that were executed, but whose answer did not reach the application. */
  public LostAnswers lostAnswers() throws IOException {
    return JSON.readValue(send("GET", "lost-answers", ""), LostAnswers.class);
  }

  private String send(String method, String page, String body) throws IOException {
    return send(method, page, body, PATIENCE);
  }

  private String send(String method, String page, String body, Duration patience)
      throws IOException {
    var request =
        HttpRequest.newBuilder(endpoint.resolve("/-/lab/" + page))
            .method(method, BodyPublishers.ofString(body))
            .timeout(patience)
            .build();
    try {
      var answer = client.send(request, BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException(answer.body().strip());
      }
      return answer.body();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
  }
}
