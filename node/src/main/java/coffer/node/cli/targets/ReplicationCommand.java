package coffer.node.cli.targets;

import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer replication status} and {@code resync}. */
@Command(
    name = "replication",
    customSynopsis = "coffer replication (status | resync) BUCKET [OPTIONS]",
    description = {
      "Shows how far a bucket's replicas are behind, or compares both sites.",
      "resync has the server send what the destination lacks: existing objects, failed versions"
          + " and replicas. It deletes no version. The server and the credentials are named as for"
          + " the AWS CLI."
    },
    sortOptions = false,
    usageHelpWidth = 100)
public final class ReplicationCommand implements Runnable {
  private static final Duration POLL = Duration.ofMillis(500);

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(names = "--rule", paramLabel = "ID", description = "only this rule")
  private @Nullable String rule;

  @Option(
      names = "--wait",
      description =
          "waits until nothing is left to send, and fails if a version has failed or one under"
              + " SSE-KMS is left out")
  private boolean waits;

  @Option(
      names = "--without-kms",
      description = "with --wait: the rules leave out versions under SSE-KMS on purpose")
  private boolean withoutKms;

  @Option(names = "--json", description = "prints JSON")
  private boolean json;

  @Override
  public void run() {
    if (words.isEmpty() || !List.of("status", "resync").contains(words.getFirst())) {
      throw new StartException("coffer replication needs status or resync");
    }
    if (words.size() != 2 || !words.getLast().matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
      throw new StartException(
          "coffer replication " + words.getFirst() + " needs the name of one bucket");
    }
    if (withoutKms && !waits) {
      throw new StartException("--without-kms needs --wait");
    }
    try (var client = SignedClient.ofProcess()) {
      var rules = ask(client, words.getFirst().equals("resync"));
      var outages = new HashSet<String>();
      while (waits && rules.stream().anyMatch(ShownRule::busy)) {
        rules.stream()
            .filter(shown -> shown.lastOutage() != null && outages.add(shown.id()))
            .forEach(shown -> System.err.print(shown.text()));
        LockSupport.parkNanos(POLL.toNanos());
        try {
          rules = ask(client, false);
        } catch (RemoteFailure failed) {
          // The wait outlasts an election.
          if (failed.status() != 503) {
            throw failed;
          }
        }
      }
      print(rules);
    }
  }

  private void print(List<ShownRule> rules) {
    if (json) {
      System.out.println(StatusPage.json(Map.of("rules", rules)));
    } else {
      rules.forEach(shown -> System.out.print(shown.text()));
    }
    if (waits && rules.stream().anyMatch(shown -> shown.failed() > 0)) {
      throw new StartException(
          "some versions were not sent: remove the cause, then run coffer replication resync");
    }
    if (waits && !withoutKms && rules.stream().anyMatch(ShownRule::leavesOutKms)) {
      throw new StartException(
          "versions under SSE-KMS were not sent: give the rule a ReplicaKmsKeyID and run coffer"
              + " replication resync, or add --without-kms");
    }
    if (waits && rules.stream().anyMatch(shown -> shown.restored() && shown.enabled())) {
      throw new StartException(
          "a restored store does not know what the destination lacks: refill it if the destination"
              + " has newer changes, then run coffer replication resync");
    }
    if (waits && rules.stream().anyMatch(shown -> shown.waiting() > 0)) {
      throw new StartException("changes wait for a rule that is disabled");
    }
  }

  private List<ShownRule> ask(SignedClient client, boolean resync) {
    var query = new HashMap<>(Map.of(resync ? "replication-resync" : "replication-status", ""));
    if (rule != null) {
      query.put("rule", rule);
    }
    return client
        .send(resync ? "POST" : "GET", "/" + words.getLast(), query)
        .xml("ReplicationStatus")
        .children("Rule")
        .stream()
        .map(ShownRule::of)
        .toList();
  }
}
