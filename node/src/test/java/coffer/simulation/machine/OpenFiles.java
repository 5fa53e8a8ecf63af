package coffer.simulation.machine;

import coffer.node.runtime.Folders;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.Cache;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** The files and databases that a process has open, which must be closed when it dies. */
final class OpenFiles {
  final List<SimulatedFile> channels = new ArrayList<>();
  final List<RocksIterator> iterators = new ArrayList<>();
  final List<Database> databases = new ArrayList<>();
  final List<Cache> caches = new ArrayList<>();

  /** A database that is open for writing, and the lengths of its logs at their last sync. */
  record Database(RocksDB rocks, Path folder, Device device, Map<Path, Long> syncedBytes) {
    Optional<Path> newestLog() throws IOException {
      return Folders.list(folder).reversed().stream()
          .filter(file -> file.toString().endsWith(".log"))
          .findFirst();
    }

    /** Drops the memtables, and leaves the end of the log to a power cut. */
    private void crash() throws IOException, RocksDBException {
      rocks.setDBOptions(MutableDBOptions.builder().setAvoidFlushDuringShutdown(true).build());
      rocks.close();
      var log = newestLog();
      if (log.isPresent()) {
        var inode = device.cache().acquire(log.get());
        inode.appendedFrom(syncedBytes.getOrDefault(log.get(), 0L));
        inode.release();
      }
    }
  }

  static OpenFiles current() {
    return SimulatedProcess.current().get(OpenFiles.class);
  }

  void closeAll() throws IOException, RocksDBException {
    for (var channel : List.copyOf(channels)) {
      channel.close();
    }
    iterators.forEach(RocksIterator::close);
    for (var database : databases) {
      if (database.rocks().isOwningHandle()) {
        database.crash();
      }
    }
    caches.forEach(Cache::close);
  }
}
