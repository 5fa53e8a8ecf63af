package coffer.node.cli;

import coffer.node.cli.option.StoreOptions;
import coffer.node.rekey.RekeyRoutes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer retire-key}. */
@Command(
    name = "retire-key",
    description = {
      "Re-encrypts everything under a KMS key, and erases the old ciphertext.",
      "Exits with 0 only if no object in any account depends on the key's old material. If it is"
          + " interrupted, repeat it."
    })
final class RetireKeyCommand implements Runnable {
  @Parameters(paramLabel = "KEY", description = "the ID, ARN or alias of a KMS key")
  private String key = "";

  @Option(
      names = "--to",
      paramLabel = "KEY",
      description =
          "moves the objects to this key, which must have the same readers, and disables the old"
              + " one (default: the key stays, and gets new material)")
  private @Nullable String to;

  @Option(names = "--dry-run", description = RekeyOutput.DRY_RUN)
  private boolean dryRun;

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    RekeyOutput.follow(
        store.awsFirst(), RekeyRoutes.RETIRE, new RekeyRoutes.Retire(key, to, dryRun));
  }
}
