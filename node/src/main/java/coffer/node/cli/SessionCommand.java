package coffer.node.cli;

import coffer.node.admin.AdminClient;
import coffer.node.cli.account.ShownSessions;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer session list} and {@code end}. */
@Command(
    name = "session",
    description = "Lists and ends the sessions of directory buckets.",
    subcommands = {SessionCommand.ListSessions.class, SessionCommand.End.class})
final class SessionCommand {
  /** A verb for the sessions that a bucket and a principal select. */
  abstract static class OfSessions implements Runnable {
    @Parameters(
        arity = "0..1",
        paramLabel = "BUCKET",
        description = "only the sessions of this bucket")
    @Nullable String bucket;

    @Option(
        names = "--principal",
        paramLabel = "ARN",
        description = "only the sessions of this user, role, or session of a role")
    List<String> principals = new ArrayList<>();

    @Mixin StoreOptions store = new StoreOptions();

    final Map<String, String> query(String command) {
      if (bucket != null && !bucket.matches("[a-z0-9][a-z0-9.-]*")) {
        throw new StartException(command + " takes the name of one bucket");
      }
      if (principals.size() > 1) {
        throw new StartException(command + " takes one --principal");
      }
      var query = new HashMap<>(Map.of("sessions", ""));
      principals.forEach(arn -> query.put("principal", arn));
      return query;
    }
  }

  @Command(
      name = "list",
      description = "Shows the live sessions of a bucket, or of all that the account owns.")
  static final class ListSessions extends OfSessions {
    @Override
    public void run() {
      var query = query("coffer session list");
      try (var client = store.awsFirst().admin()) {
        var buckets = bucket == null ? buckets(client) : List.of(bucket);
        var all = new ArrayList<ShownSessions>();
        var incomplete = new ArrayList<String>();
        for (var each : buckets) {
          var shown =
              ShownSessions.of(each, client.s3("GET", "/" + each, query).xml("ListSessionsResult"));
          if (!shown.complete()) {
            incomplete.add(each);
          }
          if (store.json()) {
            all.add(shown);
          } else {
            System.out.print(shown.text());
          }
        }
        store.print(
            Map.of("buckets", all),
            () -> buckets.isEmpty() ? "coffer: the account has no directory bucket\n" : "");
        if (!incomplete.isEmpty()) {
          throw new StartException(
              "there may be more sessions of " + String.join(", ", incomplete));
        }
      }
    }
  }

  @Command(
      name = "end",
      description = {
        "Ends the sessions of a bucket, of a principal there, or of a principal in all buckets.",
        "Fails unless every node confirms it. Whoever may create a session can create a new one."
      })
  static final class End extends OfSessions {
    @Override
    public void run() {
      var query = query("coffer session end");
      if (bucket == null && principals.isEmpty()) {
        throw new StartException("coffer session end needs a bucket or --principal");
      }
      XmlElement answer;
      try (var client = store.awsFirst().admin()) {
        answer =
            client
                .s3("DELETE", bucket == null ? "/" : "/" + bucket, query)
                .xml("EndSessionsResult");
      }
      boolean confirmed = answer.childText("IsConfirmed").orElse("").equals("true");
      var nodes = answer.children("UnconfirmedNode").stream().map(XmlElement::text).toList();
      var ended = new Ended(confirmed, nodes);
      if (!confirmed) {
        store.print(ended, () -> "");
        throw new StartException(
            "the sessions are ended, but these nodes have not confirmed it, and may accept them"
                + " until they reach the region's leader: "
                + String.join(", ", nodes));
      }
      store.confirm(
          ended,
          "every node refuses the sessions that %s had in %s"
              .formatted(
                  principals.isEmpty() ? "anybody" : principals.getFirst(),
                  bucket == null ? "any bucket" : bucket));
    }
  }

  record Ended(boolean confirmed, List<String> unconfirmedNodes) {}

  private static List<String> buckets(AdminClient client) {
    var names = new ArrayList<String>();
    var query = new HashMap<String, String>();
    Optional<String> token;
    do {
      var page = client.s3("GET", "/", query).xml("ListAllMyDirectoryBucketsResult");
      for (var bucket : page.child("Buckets").orElseThrow().children("Bucket")) {
        names.add(bucket.childText("Name").orElseThrow());
      }
      token = page.childText("ContinuationToken");
      token.ifPresent(next -> query.put("continuation-token", next));
    } while (token.isPresent());
    return names;
  }
}
