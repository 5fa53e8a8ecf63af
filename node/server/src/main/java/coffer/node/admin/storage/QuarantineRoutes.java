package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.quarantine.QuarantineList;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** The operations on a node's blobs that the index does not reference. */
public record QuarantineRoutes(Quarantine quarantine) {
  /**
   * The blobs in quarantine.
   *
   * @param blobs the oldest first; a sample if there are very many
   */
  public record Listing(long count, boolean paused, List<Blob> blobs) {
    public static Listing of(QuarantineList list) {
      var blobs =
          list.entries().entrySet().stream()
              .map(
                  listed ->
                      new Blob(
                          listed.getKey(),
                          date(Instant.ofEpochMilli(LocalBlobs.millisOf(listed.getKey()))),
                          date(listed.getValue().since()),
                          list.served(listed.getValue()).toSeconds()))
              .sorted(Comparator.comparing(Blob::written).thenComparing(Blob::id))
              .toList();
      return new Listing(list.count(), list.paused(), blobs);
    }

    private static String date(Instant time) {
      return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
  }

  /**
   * A blob in quarantine.
   *
   * @param written by the clock of the node that wrote it
   * @param since when it entered the quarantine
   * @param servedSeconds how much of the quarantine it has behind it
   */
  public record Blob(String id, String written, String since, long servedSeconds) {}

  /** Whether the sweep had been paused, and how many blobs are in quarantine. */
  public record Resumed(boolean wasPaused, long count) {}

  public static final AdminRoute<AdminRoute.None, Listing> LIST =
      AdminRoute.get("quarantine", "ListQuarantine", AdminRoute.None.class, Listing.class);
  public static final AdminRoute<AdminRoute.None, Resumed> RESUME =
      AdminRoute.post("quarantine/resume", "ResumeSweep", AdminRoute.None.class, Resumed.class);

  public void addTo(AdminApi api) {
    api.add(LIST, (_, _) -> Listing.of(quarantine.list()));
    api.add(
        RESUME,
        (_, _) -> {
          var before = quarantine.resume();
          return new Resumed(before.paused(), before.blobs());
        });
  }
}
