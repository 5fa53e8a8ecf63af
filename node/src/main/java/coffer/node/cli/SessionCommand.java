package coffer.node.cli;

import coffer.node.cli.account.ShownSessions;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer session list} and {@code end}. */
@Command(
    name = "session",
    customSynopsis = "coffer session (list | end) [BUCKET] [OPTIONS]",
    description = {
      "Lists and ends the sessions of directory buckets.",
      "  list  shows the live sessions of a bucket, or of all that the account owns",
      "  end   ends those of a bucket, of a principal there, or of a principal in all buckets",
      "end fails unless every node confirms it. Whoever may create a session can create a new one."
          + " The server and the credentials are named as for the AWS CLI."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class SessionCommand implements Runnable {
  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--principal",
      paramLabel = "ARN",
      description = "only the sessions of this user, role, or session of a role")
  private List<String> principals = new ArrayList<>();

  @Option(names = "--json", description = "list: prints JSON")
  private boolean json;

  @Override
  public void run() {
    var action = words.isEmpty() ? "" : words.getFirst();
    if (!List.of("list", "end").contains(action)) {
      throw new StartException("coffer session needs list or end");
    }
    var bucket = words.stream().skip(1).findFirst();
    boolean ends = action.equals("end");
    require(
        words.size() <= 2 && bucket.orElse("a").matches("[a-z0-9][a-z0-9.-]*"),
        "takes the name of one bucket");
    require(principals.size() <= 1, "takes one --principal");
    require(!ends || bucket.isPresent() || !principals.isEmpty(), "needs a bucket or --principal");
    require(!ends || !json, "does not take --json");
    var query = new HashMap<>(Map.of("sessions", ""));
    principals.forEach(arn -> query.put("principal", arn));
    try (var client = SignedClient.ofProcess()) {
      if (ends) {
        end(client, bucket, query);
      } else {
        list(client, bucket.map(List::of).orElseGet(() -> buckets(client)), query);
      }
    }
  }

  private void require(boolean met, String otherwise) {
    if (!met) {
      throw new StartException("coffer session " + words.getFirst() + " " + otherwise);
    }
  }

  private void end(SignedClient client, Optional<String> bucket, Map<String, String> query) {
    var answer = client.send("DELETE", "/" + bucket.orElse(""), query).xml("EndSessionsResult");
    if (!answer.childText("IsConfirmed").orElse("").equals("true")) {
      var nodes = answer.children("UnconfirmedNode").stream().map(XmlElement::text).toList();
      throw new StartException(
          "the sessions are ended, but these nodes have not confirmed it, and may accept them until"
              + " they reach the region's leader: "
              + String.join(", ", nodes));
    }
    System.out.printf(
        "coffer: every node refuses the sessions that %s had in %s%n",
        principals.isEmpty() ? "anybody" : principals.getFirst(), bucket.orElse("any bucket"));
  }

  private void list(SignedClient client, List<String> buckets, Map<String, String> query) {
    var all = new ArrayList<ShownSessions>();
    for (var bucket : buckets) {
      var answer = client.send("GET", "/" + bucket, query).xml("ListSessionsResult");
      var shown = ShownSessions.of(bucket, answer);
      if (json) {
        all.add(shown);
      } else {
        System.out.print(shown.text());
      }
    }
    if (json) {
      System.out.println(StatusPage.json(Map.of("buckets", all)));
    } else if (buckets.isEmpty()) {
      System.out.println("coffer: the account has no directory bucket");
    }
  }

  private static List<String> buckets(SignedClient client) {
    var names = new ArrayList<String>();
    var query = new HashMap<String, String>();
    Optional<String> token;
    do {
      var page =
          client
              .send("s3express", "GET", "/", query, Map.of(), new byte[0])
              .xml("ListAllMyDirectoryBucketsResult");
      for (var bucket : page.child("Buckets").orElseThrow().children("Bucket")) {
        names.add(bucket.childText("Name").orElseThrow());
      }
      token = page.childText("ContinuationToken");
      token.ifPresent(next -> query.put("continuation-token", next));
    } while (token.isPresent());
    return names;
  }
}
