package coffer.node.importer.iam;

import coffer.node.client.RemoteFailure;
import coffer.stage.Backoff;
import coffer.store.text.XmlElement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Calls of the target's IAM API, repeated after failures that pass.
 *
 * @param api takes an action and its parameters, and fails with {@link RemoteFailure}
 */
record IamClient(BiFunction<String, Map<String, String>, XmlElement> api) {
  private static final int ATTEMPTS_MAX = 6;
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

  XmlElement call(String action, Map<String, String> parameters) {
    for (int attempt = 1; ; attempt++) {
      try {
        return api.apply(action, parameters);
      } catch (RemoteFailure failed) {
        // Behind a load balancer, the next node may not have applied the last call yet.
        boolean passing = failed.isPassing() || failed.code().equals("NoSuchEntity");
        if (!passing || attempt == ATTEMPTS_MAX) {
          throw failed;
        }
        LockSupport.parkNanos(RETRY.pause(attempt - 1).toNanos());
      }
    }
  }

  void eachPage(String action, Map<String, String> parameters, Consumer<XmlElement> reader) {
    var next = new HashMap<>(parameters);
    while (true) {
      var page = call(action, next);
      reader.accept(page);
      if (!text(page, "IsTruncated").equals("true")) {
        return;
      }
      next.put("Marker", text(page, "Marker"));
    }
  }

  static List<XmlElement> members(XmlElement parent, String list) {
    return parent.child(list).map(found -> found.children("member")).orElse(List.of());
  }

  static String text(XmlElement parent, String name) {
    return parent.childText(name).orElse("");
  }
}
