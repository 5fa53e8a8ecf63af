package coffer.node.cli;

import coffer.node.cli.option.StoreOptions;
import coffer.node.rekey.RekeyRoutes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer rekey}. */
@Command(
    name = "rekey",
    description = {
      "Renews the secrets that a leaked root key opened, and re-encrypts all objects.",
      "Run it on the machine of any node, after coffer root-key rotate. It lists the secrets that"
          + " you must replace, and exits with 0 only if no object depends on old material. If it"
          + " is interrupted, repeat it."
    })
final class RekeyCommand implements Runnable {
  @Option(names = "--dry-run", description = RekeyOutput.DRY_RUN)
  private boolean dryRun;

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    RekeyOutput.follow(store, RekeyRoutes.REKEY, new RekeyRoutes.Rekey(dryRun));
  }
}
