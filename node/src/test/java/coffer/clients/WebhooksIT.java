package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.tls.IssuedPem;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A webhook from {@code coffer target add} through an outage to a restored backup and its copy. */
@Tag("slow")
final class WebhooksIT {
  private static final String TOKEN = "token-of-the-test";
  private static final String PATH = "/private-path";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpsServer endpoint =
      HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final BlockingQueue<JsonNode> taken = new LinkedBlockingQueue<>();
  private final Semaphore refused = new Semaphore(0);
  private volatile boolean down;

  WebhooksIT() throws IOException, GeneralSecurityException {
    endpoint.setHttpsConfigurator(new HttpsConfigurator(IssuedPem.of("127.0.0.1").context()));
    endpoint.createContext(PATH, this::answer);
    endpoint.start();
  }

  @AfterEach
  void stop() {
    endpoint.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var message = JSON.readTree(exchange.getRequestBody().readAllBytes());
      var authorization = exchange.getRequestHeaders().getFirst("Authorization");
      if (down || !("Bearer " + TOKEN).equals(authorization)) {
        refused.release();
        exchange.sendResponseHeaders(503, -1);
      } else {
        taken.add(message);
        exchange.sendResponseHeaders(204, -1);
      }
    }
  }

  @Test
  void eventsOutlastAnOutageAndTheTokenARestore(@TempDir Path folder) throws Exception {
    var restored = folder.resolve("restored").toString();
    var copy = folder.resolve("copy");
    try (var server = StartedServer.start();
        var s3 = s3(server, operator(server))) {
      var url = "https://127.0.0.1:" + endpoint.getAddress().getPort() + PATH;
      var operator = new HashMap<>(operator(server));
      operator.put("COFFER_TARGET_SECRET", TOKEN);
      assertPrints("exit 0", operator, "target add webhook in --auth token --url " + url);
      assertPrints("its certificate is not trusted", operator, "target test webhook in");
      var authority = Files.writeString(folder.resolve("ca.pem"), IssuedPem.AUTHORITY);
      assertPrints("exit 0", operator(server), "target update webhook in --ca " + authority);
      subscribe(s3, "photos");
      assertEquals("s3:TestEvent", next().path("Event").asText());
      tenantIsKeptOut(server);

      down = true;
      put(s3, "a \"b\"\nключ");
      s3.deleteObject(delete -> delete.bucket("photos").key("a \"b\"\nключ"));
      assertTrue(refused.tryAcquire(2, 30, TimeUnit.SECONDS));
      assertPrints("it answered with status 503", operator, "target list");
      assertPrints("(2 waiting)", operator, "target remove webhook in");
      var place = folder.resolve("backup").toString();
      var data = server.data();
      Coffer.run("backup", "--to", place, "--data", data.toString());
      down = false;
      assertEquals("ObjectCreated:Put a+%22b%22%0A%D0%BA%D0%BB%D1%8E%D1%87", nextChange());
      assertTrue(nextChange().startsWith("ObjectRemoved:Delete a+"));

      var key = data.resolve("root-key").toString();
      Coffer.launch("restore", "--from", place, "--data", restored, "--root-key", key);
      var written = Files.readString(data.resolve("audit.log"), UTF_8) + server.output();
      assertTrue(written.contains("\"eventName\":\"CreateTarget\""));
      assertFalse(written.contains(TOKEN) || written.contains(PATH));
    }
    try (var server = StartedServer.embeddedIn(Path.of(restored));
        var s3 = s3(server, operator(server))) {
      waitsUntilResumed(server, s3, "later");
      server.restart();
      put(s3, "restarted");
      assertEquals("ObjectCreated:Put restarted", nextChange());
      server.stop();
      assertEquals(0, new ProcessBuilder("cp", "-a", restored, copy.toString()).start().waitFor());
    }
    try (var server = StartedServer.embeddedIn(copy);
        var s3 = s3(server, operator(server))) {
      waitsUntilResumed(server, s3, "copied");
      dropIsReportedUntilAcknowledged(server, s3);
    }
  }

  private void waitsUntilResumed(StartedServer server, S3Client s3, String key) throws Exception {
    put(s3, key);
    server.restart();
    assertNull(taken.poll(2, TimeUnit.SECONDS), "a paused store has sent an event");
    var status = Coffer.run("status", "--data", server.data().toString());
    assertTrue(status.contains("coffer resume"), status);
    var resumed = Coffer.run("resume", "--data", server.data().toString());
    assertTrue(resumed.endsWith("rules resume\nexit 0"), resumed);
    assertEquals("ObjectCreated:Put " + key, nextChange());
    assertTrue(taken.isEmpty(), "old events were sent again");
  }

  private static void dropIsReportedUntilAcknowledged(StartedServer server, S3Client s3)
      throws Exception {
    assertPrints("exit 0", operator(server), "target remove webhook in --force");
    put(s3, "lost");
    var health = new HealthPages(server.endpoint());
    health.await(status -> HealthPages.conditions(status).containsKey("EVENTS_DROPPED"));
    assertPrints("acknowledged\nexit 0", operator(server), "target acknowledge");
    health.await(status -> !HealthPages.conditions(status).containsKey("EVENTS_DROPPED"));
  }

  private static void tenantIsKeptOut(StartedServer server) throws Exception {
    var made =
        JSON.readTree(Coffer.launch(operator(server), "account", "create", "acme", "--json"));
    var tenant = new HashMap<>(operator(server));
    tenant.put("AWS_ACCESS_KEY_ID", made.path("accessKeyId").asText());
    tenant.put("AWS_SECRET_ACCESS_KEY", made.path("secretAccessKey").asText());
    assertPrints("only the operator's account", tenant, "target list");
    try (var s3 = s3(server, tenant)) {
      var refusal = assertThrows(S3Exception.class, () -> subscribe(s3, "of-acme"));
      assertEquals("InvalidArgument", refusal.awsErrorDetails().errorCode());
    }
  }

  private static void subscribe(S3Client s3, String bucket) {
    s3.createBucket(create -> create.bucket(bucket));
    var rule =
        QueueConfiguration.builder()
            .queueArn("arn:coffer:webhook:::in")
            .eventsWithStrings("s3:ObjectCreated:*", "s3:ObjectRemoved:*")
            .build();
    s3.putBucketNotificationConfiguration(
        put -> put.bucket(bucket).notificationConfiguration(all -> all.queueConfigurations(rule)));
  }

  private static void put(S3Client s3, String key) {
    s3.putObject(put -> put.bucket("photos").key(key), RequestBody.fromString("v"));
  }

  private JsonNode next() throws InterruptedException {
    return Objects.requireNonNull(taken.poll(30, TimeUnit.SECONDS), "no event has come");
  }

  private String nextChange() throws InterruptedException {
    var change = next().path("Records").path(0);
    return change.path("eventName").asText() + " " + change.at("/s3/object/key").asText();
  }

  private static void assertPrints(String part, Map<String, String> environment, String line)
      throws Exception {
    var output = Coffer.launch(environment, line.split(" "));
    assertTrue(output.contains(part), output);
  }

  private static Map<String, String> operator(StartedServer server) {
    var environment = new HashMap<>(PythonScript.clientOf(server.endpoint()));
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    return environment;
  }

  private static S3Client s3(StartedServer server, Map<String, String> environment) {
    var key =
        AwsBasicCredentials.create(
            environment.get("AWS_ACCESS_KEY_ID"), environment.get("AWS_SECRET_ACCESS_KEY"));
    return S3Client.builder()
        .endpointOverride(server.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StaticCredentialsProvider.create(key))
        .build();
  }
}
