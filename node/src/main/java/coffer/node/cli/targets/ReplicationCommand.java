package coffer.node.cli.targets;

import coffer.node.admin.AdminClient;
import coffer.node.cli.option.BucketParameter;
import coffer.node.cli.option.StoreOptions;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.store.replication.Omission;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands {@code coffer replication status} and {@code resync}. */
@Command(
    name = "replication",
    description = "Shows how far a bucket's replicas are behind, or compares both sites.",
    subcommands = {ReplicationCommand.Status.class, ReplicationCommand.Resync.class})
public final class ReplicationCommand {
  private static final Duration POLL = Duration.ofMillis(500);

  @Command(name = "status", description = "Shows how far a bucket's replicas are behind.")
  static final class Status extends OfRules {
    @Override
    public void run() {
      follow(false);
    }
  }

  @Command(
      name = "resync",
      description = {
        "Compares both sites, and has the server send what the destination lacks.",
        "That is existing objects, failed versions and replicas. It deletes no version, and weakens"
            + " no lock."
      })
  static final class Resync extends OfRules {
    @Override
    public void run() {
      follow(true);
    }
  }

  /** A verb for the rules of one bucket. */
  abstract static class OfRules implements Runnable {
    @Mixin private BucketParameter bucket = new BucketParameter();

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

    @Mixin private StoreOptions store = new StoreOptions();

    final void follow(boolean resync) {
      if (withoutKms && !waits) {
        throw new StartException("--without-kms needs --wait");
      }
      try (var client = store.awsFirst().admin()) {
        var rules = ask(client, resync);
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
        if (resync
            && waits
            && rules.stream().anyMatch(shown -> shown.leavesOut(Omission.LOCK_KEPT))) {
          throw new StartException(
              "the destination keeps locks that this site lacks, and the server's log names them:"
                  + " set them here too, or remove them there");
        }
      }
    }

    private void print(List<ShownRule> rules) {
      store.print(
          Map.of("rules", rules),
          () -> rules.stream().map(ShownRule::text).collect(Collectors.joining()));
      if (waits && rules.stream().anyMatch(shown -> shown.failed() > 0)) {
        throw new StartException(
            "some versions were not sent: remove the cause, then run coffer replication resync");
      }
      if (waits && !withoutKms && rules.stream().anyMatch(shown -> shown.leavesOut(Omission.KMS))) {
        throw new StartException(
            "versions under SSE-KMS were not sent: give the rule a ReplicaKmsKeyID and run coffer"
                + " replication resync, or add --without-kms");
      }
      if (waits && rules.stream().anyMatch(shown -> shown.restored() && shown.enabled())) {
        throw new StartException(
            "a restored store does not know what the destination lacks: refill it if the"
                + " destination has newer changes, then run coffer replication resync");
      }
      if (waits && rules.stream().anyMatch(shown -> shown.waiting() > 0)) {
        throw new StartException("changes wait for a rule that is disabled");
      }
    }

    private List<ShownRule> ask(AdminClient client, boolean resync) {
      var query = new HashMap<>(Map.of(resync ? "replication-resync" : "replication-status", ""));
      if (rule != null) {
        query.put("rule", rule);
      }
      return client
          .s3(resync ? "POST" : "GET", bucket.path(), query)
          .xml("ReplicationStatus")
          .children("Rule")
          .stream()
          .map(ShownRule::of)
          .toList();
    }
  }
}
