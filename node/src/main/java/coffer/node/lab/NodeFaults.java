package coffer.node.lab;

import coffer.kms.actor.KmsActorClient;
import coffer.kms.service.KmsLink;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.DiskAccess;
import coffer.outbound.TargetNetwork;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The disks, the key service and the targets of a lab's node. They work as usual unless the lab has
 * set a fault. Safe for use by several threads.
 */
final class NodeFaults implements DiskAccess, KmsLink, TargetNetwork {
  /** The node measures its free space every 100 ms, and a fault must hold when it is said to. */
  private static final Duration MEASURED_AGAIN = Duration.ofMillis(150);

  private static final Duration HUNG_PAUSE = Duration.ofMillis(50);

  /**
   * All faults that are under way in the node, as the lab writes them in JSON. A drive is named by
   * its folder.
   *
   * @param slowDrives the delay of each use, in milliseconds
   * @param unreachable the ids of targets, such as {@code webhook/NAME}
   */
  record Conditions(
      long flushMillis,
      boolean diskFull,
      Map<String, Long> slowDrives,
      List<String> hungDrives,
      List<String> fullDrives,
      long keysMillis,
      boolean keysDown,
      List<String> unreachable) {
    static final Conditions NONE =
        new Conditions(0, false, Map.of(), List.of(), List.of(), 0, false, List.of());
  }

  /** A full drive refuses chunks, while the index in the same folder keeps its reserve. */
  private final Set<Path> chunkStores = ConcurrentHashMap.newKeySet();

  private final Path file;
  private volatile Conditions conditions = Conditions.NONE;

  /** One reading of the file at a time, so that an older one never replaces a newer. */
  private final ReentrantLock reading = new ReentrantLock();

  /**
   * @param file has the conditions, so that they outlast the node's process
   */
  NodeFaults(Path file) {
    this.file = file;
  }

  /** Reads the file again, and returns when its faults hold. */
  void follow() throws IOException {
    reading.lock();
    try {
      var before = conditions;
      conditions =
          Files.exists(file)
              ? WireJson.parse(Files.readAllBytes(file), Conditions.class)
              : Conditions.NONE;
      if (conditions.diskFull() != before.diskFull()) {
        pause(MEASURED_AGAIN);
      }
    } finally {
      reading.unlock();
    }
  }

  @Override
  public void beforeUse(Path chunkStore) {
    chunkStores.add(chunkStore);
    conditions
        .slowDrives()
        .forEach(
            (drive, millis) -> {
              if (chunkStore.startsWith(drive)) {
                pause(Duration.ofMillis(millis));
              }
            });
    while (isOn(conditions.hungDrives(), chunkStore)) {
      LockSupport.parkNanos(HUNG_PAUSE.toNanos());
    }
  }

  @Override
  public void beforeFlush() {
    pause(Duration.ofMillis(conditions.flushMillis()));
  }

  @Override
  public long usableBytes(Path folder, FileStore disk) throws IOException {
    var now = conditions;
    boolean full =
        now.diskFull() || (chunkStores.contains(folder) && isOn(now.fullDrives(), folder));
    return full ? 0 : disk.getUsableSpace();
  }

  @Override
  public <T> CompletionStage<T> deliver(CompletionStage<T> answer) {
    var now = conditions;
    long timeout = KmsActorClient.TIMEOUT.toMillis();
    long wait = now.keysDown() ? timeout : Math.min(now.keysMillis(), timeout);
    if (wait == 0) {
      return answer;
    }
    return CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(wait, TimeUnit.MILLISECONDS))
        .thenCompose(
            _ ->
                wait < timeout
                    ? answer
                    : CompletableFuture.failedFuture(KmsActorClient.timedOut()));
  }

  @Override
  public void requireReachable(String target) throws ConnectException {
    if (conditions.unreachable().contains(target)) {
      throw new ConnectException("Connection refused");
    }
  }

  private static boolean isOn(List<String> drives, Path folder) {
    return drives.stream().anyMatch(folder::startsWith);
  }

  private static void pause(Duration time) {
    if (time.isPositive()) {
      try {
        Thread.sleep(time);
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
