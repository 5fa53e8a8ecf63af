package coffer.node.cli;

import coffer.node.cli.account.ShownQuota;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.store.text.XmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer quota set}, {@code show} and {@code remove}. */
@Command(
    name = "quota",
    customSynopsis = "coffer quota (set | show | remove) BUCKET [OPTIONS]",
    description = {
      "Limits how much a bucket may hold, with its older versions and unfinished uploads.",
      "set changes the limits that it is given, and keeps the other. The server and the"
          + " credentials are named as for the AWS CLI. For an account, see coffer account quota."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class QuotaCommand implements Runnable {
  private static final String ROOT = "QuotaConfiguration";
  private static final String NONE = "none";
  private static final String NUMBER = "[0-9]{1,18}";
  private static final Map<String, String> QUOTA = Map.of("quota", "");

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--bytes",
      paramLabel = "SIZE",
      description = "set: bytes stored, for example 50GiB, or none")
  private @Nullable String bytes;

  @Option(names = "--objects", paramLabel = "N", description = "set: objects stored, or none")
  private @Nullable String objects;

  @Option(names = "--json", description = "set, show: prints JSON")
  private boolean json;

  @Override
  public void run() {
    var action = action();
    var bucket = words.getLast();
    var maxBytes = Optional.ofNullable(bytes).map(QuotaCommand::size);
    var maxObjects = Optional.ofNullable(objects).map(QuotaCommand::count);
    try (var client = SignedClient.ofProcess()) {
      if (action.equals("remove")) {
        client.send("DELETE", "/" + bucket, QUOTA);
        System.out.println("coffer: bucket " + bucket + " has no quota");
        return;
      }
      if (action.equals("set")) {
        var kept = read(client, bucket).quota();
        var body =
            XmlWriter.document(ROOT)
                .text("Bytes", limit(maxBytes, kept.bytes()))
                .text("Objects", limit(maxObjects, kept.objects()));
        client.send("PUT", "/" + bucket, QUOTA, Map.of(), body.bytes());
      }
      var shown = read(client, bucket);
      System.out.print(json ? StatusPage.json(shown) + "\n" : shown.text());
    }
  }

  private String action() {
    var action = words.isEmpty() ? "" : words.getFirst();
    if (!List.of("set", "show", "remove").contains(action)) {
      throw new StartException("coffer quota needs set, show or remove");
    }
    boolean limits = bytes != null || objects != null;
    require(
        words.size() == 2 && words.getLast().matches("[A-Za-z0-9][A-Za-z0-9._-]*"),
        "needs the name of one bucket");
    require(limits || !action.equals("set"), "needs --bytes or --objects");
    require(!limits || action.equals("set"), "does not take --bytes or --objects");
    require(!json || !action.equals("remove"), "does not take --json");
    return action;
  }

  private void require(boolean met, String otherwise) {
    if (!met) {
      throw new StartException("coffer quota " + words.getFirst() + " " + otherwise);
    }
  }

  private static ShownQuota read(SignedClient client, String bucket) {
    return ShownQuota.of(bucket, client.send("GET", "/" + bucket, QUOTA).xml(ROOT));
  }

  private static Optional<String> limit(Optional<String> given, @Nullable Long kept) {
    return given
        .or(() -> Optional.ofNullable(kept).map(String::valueOf))
        .filter(text -> !text.equals(NONE));
  }

  private static String size(String text) {
    return text.equals(NONE) || text.matches(NUMBER)
        ? text
        : Long.toString(Quantities.bytes("--bytes", text));
  }

  private static String count(String text) {
    if (!text.equals(NONE) && !text.matches(NUMBER)) {
      throw new StartException("--objects needs a whole number or none, not " + text);
    }
    return text;
  }
}
