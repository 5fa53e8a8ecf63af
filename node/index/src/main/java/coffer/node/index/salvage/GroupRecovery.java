package coffer.node.index.salvage;

import coffer.durable.DurableFile;
import coffer.node.index.database.FolderSwap;
import coffer.node.index.database.StoppedRows;
import coffer.node.index.database.VitalRowFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.scratch.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The recovery of the only replica of a group, on a stopped node whose log or tables are damaged.
 * It builds a new database beside the old one, so that the operator sees the losses before anything
 * is replaced. It can be repeated after a crash. All methods block.
 */
public final class GroupRecovery implements Closeable {
  private final Path database;
  private final StoppedLog log;
  private final GroupKeys keys;
  private final Path workspace;
  private final Path staged;

  /** The position of the tables, once they have proved to be intact. */
  private Optional<LogPosition> intactTables = Optional.empty();

  private Optional<LogPosition> prepared = Optional.empty();

  public GroupRecovery(Path database, StoppedLog log, GroupKeys keys) {
    this.database = database;
    this.log = log;
    this.keys = keys;
    workspace = FolderSwap.salvage(database);
    staged = workspace.resolve("rows");
  }

  /** Whether both the log and the database have a folder. */
  public boolean exists() {
    return log.exists() && Files.isDirectory(database);
  }

  /** Whether neither has one, as before the first start. */
  public boolean isAbsent() {
    return !log.exists() && Files.notExists(database);
  }

  /** Reads all files, and describes the first damage. It changes no more than a start does. */
  public Optional<String> findDamage() throws IOException {
    try {
      FolderSwap.finish(database);
      LogFiles.requireInodes(database);
      StoppedRows.requireEntries(database, log.entries().purged());
      var flushed = StoppedRows.position(database);
      try (var rows = new StoppedRows(database)) {
        rows.verify();
      }
      intactTables = Optional.of(flushed);
      log.verify(flushed);
      return Optional.empty();
    } catch (DamagedLogException damaged) {
      return Optional.of(damaged.damage());
    }
  }

  /**
   * Builds the new database.
   *
   * @param report receives a sentence for each loss
   * @return the number of losses
   */
  public long prepare(LostAndFound lostAndFound, Consumer<String> report) throws IOException {
    Folders.delete(workspace);
    if (intactTables.isPresent()
        && new UsableLog(log, keys, intactTables).end().index() == intactTables.get().index()) {
      prepared = intactTables;
      return 0;
    }
    var view = workspace.resolve("damaged");
    DurableFile.createFolders(view);
    try (var tables = LiveTables.open(database, view, log.entries().purged());
        var scratch = Scratch.in(workspace);
        var rows = new NewRows(staged)) {
      var usable = new UsableLog(log, keys, intactTables.or(() -> LiveTables.position(tables)));
      var merge = new RowMerge(rows, keys.rows(), scratch);
      var position = merge.add(new VitalRowFile(database), usable);
      long losses = 0;
      if (!usable.isComplete()) {
        if (position.index() > 0
            && intactTables.isEmpty()
            && !DamagedDatabase.listsAllTables(view)) {
          requireTables(view);
          report.accept(
              "the list of tables is lost, so all tables in the folder are used, and a missing one"
                  + " goes unnoticed. If the node had crashed, deleted objects may return");
          losses++;
        }
        losses +=
            merge.addTables(tables, usable, id -> lostAndFound.bucket(log.group(), id), report);
      }
      rows.flush();
      prepared = Optional.of(position);
      return losses;
    }
  }

  private void requireTables(Path view) throws IOException {
    if (Folders.list(view).stream().noneMatch(RowFiles::holdsRows)) {
      throw new IOException(
          database + " has no tables, and the log lacks their entries: restore a backup");
    }
  }

  /** Replaces the database by the prepared one, and then the log, which it no longer needs. */
  public void commit() throws IOException {
    var end = prepared.orElseThrow();
    if (Files.exists(staged)) {
      FolderSwap.decide(database, staged);
      FolderSwap.finish(database);
    }
    log.restartAt(end);
  }

  /** Deletes what was prepared and not committed. */
  @Override
  public void close() throws IOException {
    Folders.delete(workspace);
  }
}
