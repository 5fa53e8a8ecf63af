package coffer.node.cli.targets;

import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer target}. */
@Command(
    name = "target",
    customSynopsis = {
      "coffer target list [--json]",
      "       coffer target (add | update | show | test | purge | remove) (webhook | site) NAME"
          + " [OPTIONS]"
    },
    description = {
      "Manages the webhooks that get events, and the sites that buckets replicate to.",
      "  list     shows all targets with their backlogs and last errors",
      "  add      defines a target",
      "  update   changes the settings that are given, and keeps the backlog",
      "  show     shows one target",
      "  test     posts a test event to a webhook, or tries a site's address, key and encryption",
      "  purge    discards the backlog of a webhook",
      "  remove   deletes a target",
      "The server and the operator's credentials are named as for the AWS CLI."
    },
    sortOptions = false,
    usageHelpWidth = 100)
public final class TargetCommand implements Runnable {
  private static final Map<String, String> OPERATIONS =
      Map.of(
          "list", "ListTargets",
          "add", "CreateTarget",
          "update", "UpdateTarget",
          "show", "GetTarget",
          "test", "TestTarget",
          "purge", "PurgeTarget",
          "remove", "DeleteTarget");

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Mixin private TargetOptions options = new TargetOptions();

  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      description = "test: a bucket at the site, which must have versioning")
  private @Nullable String bucket;

  @Option(names = "--force", description = "remove: even if events wait, which are dropped")
  private boolean force;

  @Option(names = "--json", description = "prints JSON")
  private boolean json;

  @Override
  public void run() {
    var action = words.isEmpty() ? "" : words.getFirst();
    var operation = OPERATIONS.get(action);
    if (operation == null) {
      throw new StartException(
          "coffer target needs list, add, update, show, test, purge or remove");
    }
    var parameters = parameters(action);
    var newKey =
        defines(action)
            ? TargetOptions.addSecret(parameters, System.getenv(TargetOptions.SECRET))
            : Optional.<String>empty();
    try (var client = SignedClient.ofProcess()) {
      System.out.print(text(action, client.query("iam", operation, parameters), newKey));
      if (action.equals("add") && words.get(1).equals("site")) {
        System.err.print(advice(client));
      }
    }
  }

  /** A site is added even while it is down, so nothing that its test finds is an error. */
  private String advice(SignedClient client) {
    try {
      var answer = client.query("iam", "TestTarget", Map.of("Kind", "site", "Name", words.get(2)));
      return answer
          .childText("Reason")
          .map(
              reason -> "coffer: warning: the site is added, but its test failed: " + reason + "\n")
          .orElseGet(() -> encryption(answer));
    } catch (RemoteFailure failed) {
      return "coffer: warning: the site is added, but not tested: " + failed.getMessage() + "\n";
    }
  }

  private String encryption(XmlElement tested) {
    return switch (tested.childText("Encrypts").orElse("")) {
      case "true" -> "coffer: it encrypts replicas\n";
      case "false" ->
          "coffer: warning: it does not encrypt, so replicas are stored there unencrypted;"
              + " --encryption required refuses them\n";
      default ->
          "coffer: it is not known whether it encrypts replicas; "
              + (bucket == null
                  ? "run coffer target test site " + words.get(2) + " --bucket BUCKET\n"
                  : "its key may not upload .coffer-test to this bucket\n");
    };
  }

  private static boolean defines(String action) {
    return action.equals("add") || action.equals("update");
  }

  private Map<String, String> parameters(String action) {
    var parameters = options.parameters();
    require(defines(action) || parameters.isEmpty(), "takes no settings: add and update do");
    require(bucket == null || action.equals("test"), "does not take --bucket");
    require(!force || action.equals("remove"), "does not take --force");
    require(!json || !List.of("test", "purge", "remove").contains(action), "does not take --json");
    if (action.equals("list")) {
      require(words.size() == 1, "takes no target");
      return parameters;
    }
    require(
        words.size() == 3 && List.of("webhook", "site").contains(words.get(1)),
        "needs webhook or site, and a name");
    require(!action.equals("add") || parameters.containsKey("Endpoint"), "needs --url");
    require(!action.equals("update") || !parameters.isEmpty(), "needs a setting: try --help");
    parameters.put("Kind", words.get(1));
    parameters.put("Name", words.get(2));
    if (bucket != null) {
      parameters.put("Bucket", bucket);
    }
    if (force) {
      parameters.put("Force", "true");
    }
    return parameters;
  }

  private String text(String action, XmlElement answer, Optional<String> newKey) {
    var named = String.join(" ", words.subList(1, words.size()));
    var events = answer.childText("Events").orElse("0");
    return switch (action) {
      case "list" -> {
        var all =
            answer.child("Targets").orElseThrow().children("member").stream()
                .map(target -> ShownTarget.of(target, Optional.empty()))
                .toList();
        yield json ? StatusPage.json(Map.of("targets", all)) + "\n" : TargetText.table(all);
      }
      case "test" -> {
        var reason = answer.childText("Reason");
        boolean isSite = words.get(1).equals("site");
        if (reason.isPresent()) {
          var failed = isSite ? " cannot be used: " : " has not taken the test event: ";
          throw new StartException(named + failed + reason.get());
        }
        yield "coffer: "
            + named
            + (isSite
                ? " answers and accepts the key\n" + encryption(answer)
                : " has taken the test event\n");
      }
      case "purge" -> "coffer: " + named + " is purged (" + events + " discarded)\n";
      case "remove" ->
          "coffer: %s is removed (%s dropped); events of rules that still name it will be dropped\n"
              .formatted(named, events);
      default -> {
        var target = ShownTarget.of(answer.child("Target").orElseThrow(), newKey);
        yield json ? StatusPage.json(target) + "\n" : TargetText.of(target);
      }
    };
  }

  private void require(boolean met, String otherwise) {
    if (!met) {
      throw new StartException("coffer target " + words.getFirst() + " " + otherwise);
    }
  }
}
