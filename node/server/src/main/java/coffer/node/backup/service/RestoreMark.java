package coffer.node.backup.service;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.node.index.IndexBackup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a restore into a running cluster: the row {@value #ROW} of the region's key ring.
 * While it is there, the cluster is not empty and only the same backup can be restored, so that an
 * interrupted restore is repeated and never mixed with another.
 */
public final class RestoreMark {
  /** The only row of the key ring that is no key and no identity. */
  public static final String ROW = IndexBackup.RESTORE_MARK;

  private final KeyRing ring;

  /**
   * A restore that has begun.
   *
   * @param dataWritten whether everything but KMS keys, identities and buckets is there
   * @param leftOut number of the damaged objects that are not, once the data is written
   * @param refused number of the rows so far that had been changed on a disk
   * @param written the last row that is there, if nothing was left out before it
   */
  public record Progress(
      String backup, boolean dataWritten, long leftOut, long refused, @Nullable Position written) {
    public Progress(String backup, boolean dataWritten) {
      this(backup, dataWritten, 0, 0, null);
    }
  }

  /**
   * A row of a saved group.
   *
   * @param key in hex
   */
  public record Position(String group, String key) {}

  RestoreMark(KeyRing ring) {
    this.ring = ring;
  }

  Optional<Progress> read() throws IOException {
    var row = ring.read(ROW);
    return row.isPresent()
        ? Optional.of(NodeCall.JSON.readValue(row.get().value(), Progress.class))
        : Optional.empty();
  }

  /**
   * Whether rows of objects may be written. Not once buckets can appear: a second command that is
   * slower would bring back what clients have deleted, with blobs that are garbage.
   */
  boolean takesData() throws IOException {
    return read().filter(begun -> !begun.dataWritten()).isPresent();
  }

  /**
   * Whether a command may note this, and so go on.
   *
   * @param empty whether the cluster is; without a mark it is not after another command has ended
   */
  boolean admits(Progress next, boolean empty) throws IOException {
    return read()
        .map(
            now -> now.backup().equals(next.backup()) && (next.dataWritten() || !now.dataWritten()))
        .orElse(empty);
  }

  /** Completes with false when another command has changed the mark meanwhile. */
  CompletionStage<Boolean> write(Progress progress) throws IOException {
    var value = NodeCall.JSON.writeValueAsBytes(progress);
    return ring.write(List.of(new Write(ROW, version(), value)));
  }

  CompletionStage<Boolean> remove() {
    return ring.write(List.of(new Write(ROW, version(), null)));
  }

  private long version() {
    return ring.read(ROW).map(Row::version).orElse(0L);
  }
}
