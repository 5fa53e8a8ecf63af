package coffer.node.cli;

import coffer.node.admin.WorkerRoutes;
import coffer.node.cli.account.Columns;
import coffer.node.runtime.clock.DurationText;
import coffer.worker.WorkerStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The table of {@code coffer status --workers}. Pure. */
final class WorkerText {
  private static final String NONE = "-";

  private WorkerText() {}

  static String of(WorkerRoutes.Listing listing) {
    var rows = new ArrayList<List<String>>();
    rows.add(
        List.of("WORKER", "STATE", "LAST RUN", "NEXT RUN", "POSITION", "ERRORS", "LAST ERROR"));
    listing.workers().forEach(worker -> rows.add(row(worker, listing.now())));
    return Columns.of(rows);
  }

  private static List<String> row(WorkerStatus worker, long now) {
    var next = worker.nextRunAt();
    var error = worker.lastError();
    return List.of(
        worker.name(),
        worker.state().name().toLowerCase(Locale.ROOT),
        ago(worker.lastRunAt(), now),
        next == null ? NONE : "in " + span(next - now),
        Objects.requireNonNullElse(worker.position(), NONE),
        Integer.toString(worker.errors()),
        error == null ? NONE : ago(worker.lastErrorAt(), now) + ": " + error);
  }

  private static String ago(@Nullable Long at, long now) {
    return at == null ? NONE : span(now - at) + " ago";
  }

  private static String span(long millis) {
    return millis < 60_000 ? Math.max(0, millis / 1000) + " s" : DurationText.text(millis);
  }
}
