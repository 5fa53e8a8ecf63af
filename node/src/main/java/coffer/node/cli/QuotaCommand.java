package coffer.node.cli;

import coffer.node.admin.AdminClient;
import coffer.node.cli.account.ShownQuota;
import coffer.node.cli.option.BucketParameter;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.store.text.XmlWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands {@code coffer quota set}, {@code show} and {@code remove}. */
@Command(
    name = "quota",
    description = {
      "Limits how much a bucket may hold, with its older versions and unfinished uploads.",
      "For an account, see coffer account quota."
    },
    subcommands = {QuotaCommand.SetQuota.class, QuotaCommand.Show.class, QuotaCommand.Remove.class})
final class QuotaCommand {
  private static final String ROOT = "QuotaConfiguration";
  private static final Map<String, String> QUOTA = Map.of("quota", "");

  /** The limits of a bucket or an account. */
  static final class Limits {
    @Option(
        names = "--bytes",
        paramLabel = "SIZE",
        description = "bytes stored, for example 1.5TiB, or none")
    private @Nullable String bytes;

    @Option(names = "--objects", paramLabel = "N", description = "objects stored, or none")
    private @Nullable String objects;

    /** Returns those that are given, at least one, by their names in the API. */
    Map<String, OptionalLong> given(String command) {
      var given = new HashMap<String, OptionalLong>();
      if (bytes != null) {
        given.put("Bytes", Quantities.byteLimit("--bytes", bytes));
      }
      if (objects != null) {
        given.put("Objects", Quantities.countLimit("--objects", objects));
      }
      if (given.isEmpty()) {
        throw new StartException(command + " needs --bytes or --objects");
      }
      return given;
    }
  }

  /** A verb for one bucket. */
  abstract static class OfBucket implements Runnable {
    @Mixin BucketParameter bucket = new BucketParameter();
    @Mixin StoreOptions store = new StoreOptions();

    final ShownQuota read(AdminClient client) {
      return ShownQuota.of(bucket.name(), client.s3("GET", bucket.path(), QUOTA).xml(ROOT));
    }

    final void show(AdminClient client) {
      var shown = read(client);
      store.print(shown, shown::text);
    }
  }

  @Command(name = "set", description = "Changes the limits that it is given, and keeps the other.")
  static final class SetQuota extends OfBucket {
    @Mixin private Limits limits = new Limits();

    @Override
    public void run() {
      var given = limits.given("coffer quota set");
      try (var client = store.awsFirst().admin()) {
        var kept = read(client).quota();
        var body =
            XmlWriter.document(ROOT)
                .text("Bytes", limit(given, "Bytes", kept.bytes()))
                .text("Objects", limit(given, "Objects", kept.objects()));
        client.s3("PUT", bucket.path(), QUOTA, body.bytes());
        show(client);
      }
    }

    private static Optional<String> limit(
        Map<String, OptionalLong> given, String name, @Nullable Long kept) {
      var limit =
          given.getOrDefault(name, kept == null ? OptionalLong.empty() : OptionalLong.of(kept));
      return limit.stream().mapToObj(Long::toString).findFirst();
    }
  }

  @Command(name = "show", description = "Shows a bucket's quota and use.")
  static final class Show extends OfBucket {
    @Override
    public void run() {
      try (var client = store.awsFirst().admin()) {
        show(client);
      }
    }
  }

  @Command(name = "remove", description = "Removes a bucket's quota.")
  static final class Remove extends OfBucket {
    @Override
    public void run() {
      try (var client = store.awsFirst().admin()) {
        client.s3("DELETE", bucket.path(), QUOTA);
      }
      store.confirm(Map.of("removed", bucket.name()), "bucket " + bucket.name() + " has no quota");
    }
  }
}
