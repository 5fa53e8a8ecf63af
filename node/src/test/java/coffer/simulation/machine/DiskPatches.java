package coffer.simulation.machine;

import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Before;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.jvm.hook.Hooks;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.rocksdb.Cache;
import org.rocksdb.DBOptionsInterface;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Puts the files of Java code and of RocksDB on their {@link Device}. */
public final class DiskPatches {
  private static final String OPEN = "org.rocksdb.RocksDB#open(Lorg/rocksdb/";
  private static final long ROUNDED_BYTES = 16 << 10;

  private DiskPatches() {}

  private static Optional<Device> deviceOf(Path file) {
    return SimulatedProcess.current().find(Host.class).flatMap(host -> host.deviceOf(file));
  }

  private static Object ask(Path file, Function<Device, Object> question) {
    return deviceOf(file).filter(_ -> Files.exists(file)).map(question).orElse(Hooks.PROCEED);
  }

  @Replace("java.nio.channels.FileChannel#open(Ljava/nio/file/Path;Ljava/util/Set;")
  static Object open(Path file, Set<? extends OpenOption> options, FileAttribute<?>[] attributes)
      throws IOException {
    var device = deviceOf(file);
    return device.isEmpty()
        ? Hooks.PROCEED
        : new SimulatedFile(device.get(), file, options, attributes);
  }

  @Replace("java.nio.file.Files#getFileStore")
  static Object fileStore(Path file) {
    return ask(file, device -> device);
  }

  @Replace("java.nio.file.Files#isWritable")
  static Object isWritable(Path file) {
    return ask(file, device -> !device.isReadOnly());
  }

  @Replace("java.io.File#getTotalSpace")
  static Object totalSpace(File file) {
    return ask(file.toPath(), Device::getTotalSpace);
  }

  @Replace("java.io.File#getUsableSpace")
  static Object usableSpace(File file) {
    return ask(file.toPath(), Device::getUsableSpace);
  }

  /** Space that is allocated in advance would be memory here, and threads take time to start. */
  @Before(OPEN)
  static void openCheaply(DBOptionsInterface<?> options) {
    options.setAllowFAllocate(false);
    options.setMaxFileOpeningThreads(1);
  }

  @After(OPEN)
  static void opened(RocksDB rocks, Object options, String path) throws RocksDBException {
    var folder = Path.of(path);
    deviceOf(folder)
        .map(device -> new OpenFiles.Database(rocks, folder, device, new HashMap<>()))
        .ifPresent(OpenFiles.current().databases::add);
    awaitCompactions(rocks);
  }

  @After("org.rocksdb.RocksDB#newIterator")
  static void opened(RocksIterator iterator) {
    var iterators = OpenFiles.current().iterators;
    iterators.removeIf(earlier -> !earlier.isOwningHandle());
    iterators.add(iterator);
  }

  @After("org.rocksdb.Cache#<init>")
  static void created(Cache cache) {
    OpenFiles.current().caches.add(cache);
  }

  @Before("org.rocksdb.RocksDB#syncWal")
  static void syncLog(RocksDB rocks) throws RocksDBException {
    for (var database : List.copyOf(OpenFiles.current().databases)) {
      if (database.rocks() == rocks) {
        try {
          database.device().await(Device.Access.FLUSH);
          database
              .newestLog()
              .ifPresent(log -> database.syncedBytes().put(log, log.toFile().length()));
        } catch (IOException failed) {
          throw new RocksDBException("While fsync: " + failed.getMessage());
        }
      }
    }
  }

  /**
   * RocksDB's threads are real, so their work must end within the turn that caused it. A pause
   * waits for the scheduled jobs, and its end schedules those that have become due.
   */
  @After({
    "org.rocksdb.RocksDB#compactRange",
    "org.rocksdb.RocksDB#deleteFilesInRanges",
    "org.rocksdb.RocksDB#dropColumnFamily",
    "org.rocksdb.RocksDB#flush",
    "org.rocksdb.RocksDB#ingestExternalFile",
    "org.rocksdb.RocksDB#setOptions",
    "org.rocksdb.RocksDB#write"
  })
  static void awaitCompactions(RocksDB rocks) throws RocksDBException {
    for (int round = 0; round < 3; round++) {
      rocks.pauseBackgroundWork();
      rocks.continueBackgroundWork();
    }
  }

  @After("org.rocksdb.RocksDB#compactFiles")
  static void awaitCompactionsAfter(List<String> outputs, RocksDB rocks) throws RocksDBException {
    awaitCompactions(rocks);
  }

  /**
   * RocksDB writes the name of the real machine into its files. Their sizes are rounded up with
   * this wherever they decide how long something takes.
   */
  public static long roundedSize(long bytes) {
    return Math.ceilDiv(bytes, ROUNDED_BYTES) * ROUNDED_BYTES;
  }

  @Replace("coffer.node.index.database.ScrubbedRows$Table#bytes")
  static long scrubbedBytes(Object table) {
    return roundedSize(Internals.<Path>get(table, "file").toFile().length());
  }
}
