package coffer.node.cli;

import coffer.node.admin.JobRoutes;
import coffer.node.cli.account.Columns;
import coffer.node.cli.option.StoreOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code coffer job}. */
@Command(
    name = "job",
    description = "Lists or cancels the batch jobs of any account.",
    subcommands = {JobCommand.ListJobs.class, JobCommand.Cancel.class})
final class JobCommand {
  @Command(name = "list", description = "Lists the unfinished batch jobs of all accounts.")
  static final class ListJobs implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Option(
        names = "--account",
        paramLabel = "ID",
        description = "only the jobs of this account, with those that have ended")
    private @Nullable String account;

    @Override
    public void run() {
      try (var admin = store.admin()) {
        var listing = admin.call(JobRoutes.LIST, new JobRoutes.Selection(account));
        store.print(listing, () -> listing.jobs().isEmpty() ? "no jobs\n" : table(listing.jobs()));
      }
    }
  }

  @Command(
      name = "cancel",
      description = {
        "Cancels a batch job of any account.",
        "What its tasks have done stays. Its owner sees that the operator has cancelled it."
      })
  static final class Cancel implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Parameters(paramLabel = "JOB", description = "the job's ID")
    private String id = "";

    @Override
    public void run() {
      try (var admin = store.admin()) {
        var job = admin.call(JobRoutes.CANCEL, new JobRoutes.OneJob(id));
        store.confirm(
            job, "job %s of account %s is %s".formatted(job.id(), job.accountId(), job.status()));
      }
    }
  }

  private static String table(List<JobRoutes.Summary> jobs) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("JOB", "ACCOUNT", "OPERATION", "STATUS", "TASKS", "FAILED", "CREATED"));
    for (var job : jobs) {
      long done = job.succeeded() + job.failed();
      rows.add(
          List.of(
              job.id(),
              job.accountId(),
              job.operation(),
              job.status(),
              done + "/" + job.tasks(),
              Long.toString(job.failed()),
              job.created()));
    }
    return Columns.of(rows);
  }
}
