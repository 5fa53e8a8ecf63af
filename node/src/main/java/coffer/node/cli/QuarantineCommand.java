package coffer.node.cli;

import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.DurationText;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.KeptQuarantine;
import coffer.node.storage.quarantine.QuarantineFile;
import coffer.node.storage.quarantine.QuarantineList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer quarantine list} and {@code coffer quarantine resume}. */
@Command(
    name = "quarantine",
    customSynopsis = "coffer quarantine (list | resume) [OPTIONS]",
    description = {
      "Lists a node's blobs that the index does not reference, or resumes its paused sweep.",
      "After resume, these blobs are deleted at the end of their quarantine."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class QuarantineCommand implements Runnable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int SHOWN_MAX = 20;

  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(names = "--json", description = "list: prints all listed blobs as JSON")
  private boolean json;

  /** The JSON of {@code list}. */
  record Listing(long count, boolean paused, List<Blob> blobs) {}

  /**
   * @param written by the clock of the node that wrote it
   * @param since when it entered the quarantine
   * @param servedSeconds how much of the quarantine it has behind it
   */
  record Blob(String id, String written, String since, long servedSeconds) {}

  @Override
  public void run() {
    boolean resume = "resume".equals(action);
    if (!resume && !"list".equals(action)) {
      throw new StartException("coffer quarantine needs list or resume");
    }
    if (json && resume) {
      throw new StartException("--json is an option of coffer quarantine list");
    }
    var data = folder.settings().data();
    DataFolder.openUnlocked(data);
    try {
      var list = QuarantineFile.read(data);
      if (resume) {
        System.out.println(resume(data, list));
      } else {
        System.out.print(json ? StatusPage.json(listing(list)) + "\n" : text(listing(list), data));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static String resume(Path data, QuarantineList list) throws IOException {
    // Asks in any case: a node with a full disk may be paused without a list.
    if (!KeptQuarantine.resumeRequest(data).ask(PATIENCE)) {
      throw new StartException("no node is running in " + data + ": start it, then resume");
    }
    return list.paused()
        ? "coffer: the sweep has resumed; "
            + Count.of(list.count(), "blob")
            + " will be deleted after the quarantine period"
        : "coffer: the sweep is not paused";
  }

  private static Listing listing(QuarantineList list) {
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

  private static String text(Listing listing, Path data) {
    var blobs = listing.blobs();
    if (blobs.isEmpty()) {
      return Count.of(listing.count(), "blob") + " in quarantine\n" + advice(listing, data);
    }
    var row = "%-32s  %-20s  %-20s  %s\n";
    var text = new StringBuilder(row.formatted("BLOB", "WRITTEN", "IN QUARANTINE SINCE", "SERVED"));
    for (var blob : blobs.subList(0, Math.min(SHOWN_MAX, blobs.size()))) {
      var served = DurationText.text(blob.servedSeconds() * 1000);
      text.append(row.formatted(blob.id(), blob.written(), blob.since(), served));
    }
    boolean sample = blobs.size() < listing.count();
    if (blobs.size() > SHOWN_MAX) {
      text.append("... --json prints %s\n".formatted(sample ? blobs.size() : "all"));
    }
    text.append(
        "%s in quarantine%s written from %s to %s\n"
            .formatted(
                Count.of(listing.count(), "blob"),
                sample ? "; a sample of %d was".formatted(blobs.size()) : ",",
                blobs.getFirst().written(),
                blobs.getLast().written()));
    return text + advice(listing, data);
  }

  private static String advice(Listing listing, Path data) {
    return listing.paused()
        ? """
        The sweep is PAUSED: interrupted writes cannot explain this many blobs, so none is deleted.
        If objects are missing, stop the node and restore the correct raft/ and index/ folders.
        If no objects are missing: coffer quarantine resume --data %s
        """
            .formatted(data)
        : "";
  }
}
