package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.client.SignedClient;
import coffer.node.client.SignedClient.Keys;
import coffer.store.text.XmlElement;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.function.Executable;

/** The clients of a test for a node's admin API, and what they leave in its audit log. */
final class AdminCalls {
  static final Keys ROOT =
      new Keys(StartedServer.ACCESS_KEY, StartedServer.SECRET, Optional.empty());

  private AdminCalls() {}

  static SignedClient signed(StartedServer node, Keys keys) {
    return new SignedClient(node.endpoint(), StartedServer.REGION, () -> keys, Optional.empty());
  }

  static AdminClient port(StartedServer node, Keys keys) {
    return AdminClient.of(signed(node, keys));
  }

  static AdminClient socket(StartedServer node) {
    return AdminClient.ofFolder(node.data());
  }

  /** The keys in an answer of IAM or STS. */
  static Keys keys(XmlElement answer) {
    var key = answer.child("AccessKey").or(() -> answer.child("Credentials")).orElseThrow();
    return new Keys(
        key.childText("AccessKeyId").orElseThrow(),
        key.childText("SecretAccessKey").orElseThrow(),
        key.childText("SessionToken"));
  }

  static AdminException refusal(Executable call) {
    return assertThrows(AdminException.class, call);
  }

  /** Waits for a record of the admin API. */
  static JsonNode recorded(StartedServer node, String event, Predicate<JsonNode> wanted)
      throws IOException, InterruptedException {
    var json = new JsonMapper();
    long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
    while (System.nanoTime() - deadline < 0) {
      for (var line : Files.readAllLines(node.data().resolve("audit.log"))) {
        if (line.contains("\"admin.coffer\",\"eventName\":\"" + event + "\"")
            && line.endsWith("}")
            && wanted.test(json.readTree(line))) {
          return json.readTree(line);
        }
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
    throw new AssertionError("no such record of " + event);
  }
}
