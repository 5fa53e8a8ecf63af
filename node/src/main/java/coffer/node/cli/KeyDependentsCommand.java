package coffer.node.cli;

import coffer.node.cli.option.StoreOptions;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer key-dependents}. */
@Command(
    name = "key-dependents",
    description = {
      "Lists the objects, uploads and bucket defaults that still need a KMS key.",
      "Exits with 0 only if it has read all buckets of all accounts, and found none. Each line has"
          + " the kind, account, bucket, URL-encoded key, and version or upload ID, between tabs."
          + " With --json, each line is an object."
    })
final class KeyDependentsCommand implements Runnable {
  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final List<String> COLUMNS = List.of("Kind", "Account", "Bucket", "Key", "Id");

  @Parameters(paramLabel = "KEY", description = "the ID, ARN or alias of a KMS key")
  private String key = "";

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    try (var client = store.awsFirst().admin()) {
      System.err.println(
          "coffer: "
              + search(
                  key,
                  parameters -> client.iam("ListKeyDependents", parameters),
                  line -> store.print(fields(line), () -> line + "\n")));
    }
  }

  /** No column has a tab, as keys are URL-encoded. */
  private static Map<String, String> fields(String line) {
    var values = line.split("\t", -1);
    var fields = new LinkedHashMap<String, String>();
    for (int at = 0; at < COLUMNS.size(); at++) {
      fields.put(COLUMNS.get(at).toLowerCase(Locale.ROOT), values[at]);
    }
    return fields;
  }

  /** Returns the sentence that nothing needs the key, or fails. */
  static String search(
      String key, Function<Map<String, String>, XmlElement> call, Consumer<String> lines) {
    var parameters = new HashMap<>(Map.of("KeyId", key));
    long found = 0;
    long examined = 0;
    XmlElement page;
    do {
      page = ask(call, parameters);
      for (var one : required(page, "Dependents").children("member")) {
        lines.accept(line(one));
        found++;
      }
      examined += Long.parseLong(required(page, "Examined").text());
      parameters.put("KeyId", required(page, "KeyArn").text());
      parameters.put("Marker", page.childText("Marker").orElse(""));
    } while (!required(page, "IsTruncated").text().equals("false"));
    var arn = parameters.get("KeyId");
    var extent = "; objects and uploads examined: " + examined;
    if (found > 0) {
      throw new StartException(arn + " is still needed. Dependents: " + found + extent);
    }
    return "nothing in any bucket needs " + arn + extent;
  }

  /** A search of hours should outlast an election, or the deletion of a bucket. */
  private static XmlElement ask(
      Function<Map<String, String>, XmlElement> call, Map<String, String> parameters) {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.apply(parameters);
      } catch (RemoteFailure failed) {
        if (attempt == ATTEMPTS || !failed.isPassing()) {
          throw new StartException("the search is incomplete: " + failed.getMessage());
        }
        LockSupport.parkNanos(PAUSE.multipliedBy(attempt).toNanos());
      }
    }
  }

  private static String line(XmlElement dependent) {
    return COLUMNS.stream()
        .map(column -> dependent.childText(column).orElse(""))
        .collect(Collectors.joining("\t"));
  }

  private static XmlElement required(XmlElement page, String name) {
    return page.child(name)
        .orElseThrow(
            () ->
                new StartException("the search is incomplete: the server's answer lacks " + name));
  }
}
