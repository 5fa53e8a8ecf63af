package coffer.node.cli.targets;

import coffer.admin.AdminRoute;
import coffer.node.admin.DropRoutes;
import coffer.node.cli.option.SharedOptions;
import coffer.node.cli.option.StoreOptions;
import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.store.text.XmlElement;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer target}. */
@Command(
    name = "target",
    description = "Manages the webhooks that get events, and the sites that buckets replicate to.",
    subcommands = {
      TargetCommand.ListTargets.class,
      TargetCommand.Add.class,
      TargetCommand.Update.class,
      TargetCommand.Show.class,
      TargetCommand.Test.class,
      TargetCommand.Purge.class,
      TargetCommand.Acknowledge.class,
      TargetCommand.Remove.class
    })
public final class TargetCommand {
  private static final String WHICH_URL =
      "Here --url is the target's; --store-url names the store.";

  /** One target, by its kind and name or by its ARN. */
  static final class Named {
    private static final Pattern ARN = Pattern.compile("arn:coffer:(webhook|site):::(.+)");

    @Parameters(
        index = "0",
        paramLabel = "KIND",
        completionCandidates = Kinds.class,
        description = "webhook or site; or the target's ARN, without NAME")
    private String first = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NAME",
        description = "the name of the target")
    private @Nullable String second;

    private record Id(String kind, String name) {}

    private Id id() {
      var arn = ARN.matcher(first);
      if (second == null && arn.matches()) {
        return new Id(arn.group(1), arn.group(2));
      }
      if (second == null || !Kinds.ALL.contains(first)) {
        throw new StartException("name the target as webhook NAME, as site NAME, or by its ARN");
      }
      return new Id(first, second);
    }

    boolean isSite() {
      return id().kind().equals("site");
    }

    XmlElement call(SharedOptions store, String operation, Map<String, String> settings) {
      var parameters = new HashMap<>(settings);
      parameters.put("Kind", id().kind());
      parameters.put("Name", id().name());
      try (var client = store.awsFirst().admin()) {
        return client.iam(operation, parameters);
      }
    }

    @Override
    public String toString() {
      return id().kind() + " " + id().name();
    }
  }

  /** What a shell offers as the kind. */
  static final class Kinds implements Iterable<String> {
    static final List<String> ALL = List.of("webhook", "site");

    @Override
    public Iterator<String> iterator() {
      return ALL.iterator();
    }
  }

  @Command(name = "list", description = "Shows all targets with their backlogs and last errors.")
  static final class ListTargets implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var client = store.awsFirst().admin()) {
        var all =
            client
                .iam("ListTargets", Map.of())
                .child("Targets")
                .orElseThrow()
                .children("member")
                .stream()
                .map(target -> ShownTarget.of(target, Optional.empty()))
                .toList();
        store.print(Map.of("targets", all), () -> TargetText.table(all));
      }
    }
  }

  /** A verb that takes the settings of a target. */
  abstract static class Definition implements Runnable {
    @Mixin Named target = new Named();
    @Mixin TargetOptions options = new TargetOptions();
    @Mixin SharedOptions.WithoutUrl store = new SharedOptions.WithoutUrl();

    final void define(String operation, Map<String, String> settings) {
      var newKey = TargetOptions.addSecret(settings, System.getenv(TargetOptions.SECRET));
      print(store, target.call(store, operation, settings), newKey);
    }
  }

  @Command(
      name = "add",
      description = {"Defines a target.", WHICH_URL})
  static final class Add extends Definition {
    @Override
    public void run() {
      var settings = options.parameters();
      if (!settings.containsKey("Endpoint")) {
        throw new StartException("coffer target add needs --url");
      }
      define("CreateTarget", settings);
      if (target.isSite()) {
        System.err.print(advice());
      }
    }

    /** A site is added even while it is down, so nothing that its test finds is an error. */
    private String advice() {
      try {
        var answer = target.call(store, "TestTarget", Map.of());
        return answer
            .childText("Reason")
            .map(
                reason ->
                    "coffer: warning: the site is added, but its test failed: " + reason + "\n")
            .orElseGet(() -> encryption(target, answer, false));
      } catch (RemoteFailure failed) {
        return "coffer: warning: the site is added, but not tested: " + failed.getMessage() + "\n";
      }
    }
  }

  @Command(
      name = "update",
      description = {"Changes the settings that are given, and keeps the backlog.", WHICH_URL})
  static final class Update extends Definition {
    @Override
    public void run() {
      var settings = options.parameters();
      if (settings.isEmpty()) {
        throw new StartException("coffer target update needs a setting: try --help");
      }
      define("UpdateTarget", settings);
    }
  }

  /** A verb for one target that exists. */
  abstract static class OfTarget implements Runnable {
    @Mixin Named target = new Named();
    @Mixin StoreOptions store = new StoreOptions();
  }

  @Command(name = "show", description = "Shows one target.")
  static final class Show extends OfTarget {
    @Override
    public void run() {
      print(store, target.call(store, "GetTarget", Map.of()), Optional.empty());
    }
  }

  @Command(
      name = "test",
      description =
          "Posts a test event to a webhook, or tries a site's address, key and encryption.")
  static final class Test extends OfTarget {
    @Option(
        names = "--bucket",
        paramLabel = "NAME",
        description = "a bucket at the site, which must have versioning")
    private @Nullable String bucket;

    @Override
    public void run() {
      var answer =
          target.call(store, "TestTarget", bucket == null ? Map.of() : Map.of("Bucket", bucket));
      var reason = answer.childText("Reason");
      var tested =
          new Tested(
              reason.isEmpty(),
              reason.orElse(null),
              answer.childText("Encrypts").map(Boolean::valueOf).orElse(null));
      if (reason.isPresent()) {
        store.print(tested, () -> "");
        var failed = target.isSite() ? " cannot be used: " : " has not taken the test event: ";
        throw new StartException(target + failed + reason.get());
      }
      var outcome =
          target.isSite()
              ? " answers and accepts the key\n" + encryption(target, answer, bucket != null)
              : " has taken the test event\n";
      store.print(tested, () -> "coffer: " + target + outcome);
    }
  }

  record Tested(boolean passed, @Nullable String reason, @Nullable Boolean encrypts) {}

  @Command(name = "purge", description = "Discards the backlog of a webhook.")
  static final class Purge extends OfTarget {
    @Override
    public void run() {
      long events = events(target.call(store, "PurgeTarget", Map.of()));
      store.confirm(Map.of("discarded", events), target + " is purged (" + events + " discarded)");
    }
  }

  @Command(
      name = "acknowledge",
      description = "Takes note of all dropped events, so that the status stops reporting them.")
  static final class Acknowledge implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var client = store.awsFirst().admin()) {
        var done = client.call(DropRoutes.ACKNOWLEDGE, new AdminRoute.None());
        store.confirm(done, Count.of(done.events(), "dropped event") + " acknowledged");
      }
    }
  }

  @Command(name = "remove", description = "Deletes a target.")
  static final class Remove extends OfTarget {
    @Option(names = "--force", description = "even if events wait, which are dropped")
    private boolean force;

    @Override
    public void run() {
      long events =
          events(target.call(store, "DeleteTarget", force ? Map.of("Force", "true") : Map.of()));
      store.confirm(
          Map.of("dropped", events),
          "%s is removed (%s dropped); events of rules that still name it will be dropped"
              .formatted(target, events));
    }
  }

  private static long events(XmlElement answer) {
    return Long.parseLong(answer.childText("Events").orElse("0"));
  }

  private static void print(SharedOptions store, XmlElement answer, Optional<String> newKey) {
    var target = ShownTarget.of(answer.child("Target").orElseThrow(), newKey);
    store.print(target, () -> TargetText.of(target));
  }

  private static String encryption(Named site, XmlElement tested, boolean withBucket) {
    return switch (tested.childText("Encrypts").orElse("")) {
      case "true" -> "coffer: it encrypts replicas\n";
      case "false" -> "coffer: it does not encrypt, which --encryption preferred allows\n";
      default ->
          "coffer: it is not known whether it encrypts replicas; "
              + (withBucket
                  ? "its key may not upload .coffer-test to this bucket\n"
                  : "run coffer target test " + site + " --bucket BUCKET\n");
    };
  }
}
