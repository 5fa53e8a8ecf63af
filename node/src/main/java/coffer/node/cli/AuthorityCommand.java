package coffer.node.cli;

import coffer.node.admin.AuthorityRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.authority.AuthorityReport;
import coffer.node.cluster.authority.RotationRequest;
import coffer.node.config.StartException;
import coffer.node.peer.tls.AuthorityInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs of {@code coffer authority}. */
@Command(
    name = "authority",
    description = "Shows and replaces the built-in certificate authority.",
    subcommands = {AuthorityCommand.Status.class, AuthorityCommand.Rotate.class})
final class AuthorityCommand {
  private static final String EXIT =
      "Exits with 0 only if every node confirms that it trusts the same single authority.";
  private static final int FINGERPRINT_CHARS = 16;

  @Command(
      name = "status",
      description = {"Shows which certificate authorities each node trusts.", EXIT})
  static final class Status implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var admin = store.admin()) {
        var report = admin.call(AuthorityRoutes.STATUS);
        store.print(report, () -> text(report));
        if (!report.complete()) {
          throw new StartException("not every node has confirmed the same single authority");
        }
      }
    }
  }

  @Command(
      name = "rotate",
      description = {
        "Replaces the certificate authority and the join secret while the nodes run.",
        "Repeat it after an interruption.",
        EXIT
      })
  static final class Rotate implements Runnable {
    @Option(
        names = "--prepare",
        description = "only adds the new authority to tls/ca.pem, for clients, and exits with 0")
    private boolean prepare;

    @Option(
        names = "--finish",
        description = "finishes a prepared rotation; not enough after a theft")
    private boolean finish;

    @Option(
        names = "--force",
        description = "goes on although HTTPS clients fail until they have the new tls/ca.pem")
    private boolean force;

    @Option(
        names = "--without",
        paramLabel = "NODE",
        description = "shuts out a node that is stolen or down; may be repeated")
    private List<String> without = new ArrayList<>();

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      if (store.node().isPresent()) {
        throw new StartException("a rotation is for all nodes: leave out --node");
      }
      try (var admin = store.admin()) {
        var report =
            admin.call(
                AuthorityRoutes.ROTATE, new RotationRequest(prepare, finish, force, without));
        store.print(report, () -> text(report) + advice(report));
        if (!prepare && !report.complete()) {
          throw new StartException(
              "the nodes that have not confirmed may still trust the old authority. Decommission"
                  + " them, or start them with --join and a new token; then run coffer authority"
                  + " status");
        }
      }
    }

    private String advice(AuthorityReport report) {
      if (report.nodes().isEmpty()) {
        return "";
      }
      if (prepare) {
        return "coffer: tls/ca.pem has both authorities. Give it to the clients, then run coffer"
            + " authority rotate --finish\n";
      }
      return "coffer: the nodes that have confirmed refuse the old authority and its join tokens\n"
          + (report.usedByClients()
              ? "coffer: give clients the new tls/ca.pem in place of the one that they have\n"
              : "")
          + "coffer: take a new backup, since an earlier one would restore the old authority\n"
          + "coffer: the root key and access keys are unchanged; after a theft, see"
          + " docs/operate/authority.md\n";
    }
  }

  private static String text(AuthorityReport report) {
    return report.nodes().isEmpty()
        ? "coffer: this node has no certificate authority\n"
        : report.nodes().stream()
            .map(node -> node.name() + "  " + text(node) + "\n")
            .collect(Collectors.joining());
  }

  private static String text(AuthorityReport.Node node) {
    var state = node.state();
    if (state == null) {
      return "not confirmed: " + node.error();
    }
    var other = state.other();
    return text(state.signing()) + (other == null ? "" : "; also trusts " + text(other));
  }

  private static String text(AuthorityInfo authority) {
    return "generation %d (%s), expires %s"
        .formatted(
            authority.generation(),
            authority.fingerprint().substring(0, FINGERPRINT_CHARS),
            Instant.ofEpochMilli(authority.notAfter()));
  }
}
