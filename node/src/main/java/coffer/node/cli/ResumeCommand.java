package coffer.node.cli;

import coffer.admin.AdminRoute;
import coffer.node.admin.PauseRoutes;
import coffer.node.cli.option.StoreOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer resume}. */
@Command(
    name = "resume",
    description = {
      "Resumes the webhooks, replication and lifecycle rules of a restored or copied store.",
      "Run it only if this store takes the place of its original."
    })
final class ResumeCommand implements Runnable {
  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    try (var admin = store.admin()) {
      var done = admin.call(PauseRoutes.RESUME, new AdminRoute.None());
      store.confirm(
          done,
          done.wasPaused()
              ? "webhooks, replication and lifecycle rules resume"
              : "the store is not paused");
    }
  }
}
