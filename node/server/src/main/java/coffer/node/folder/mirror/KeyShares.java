package coffer.node.folder.mirror;

import coffer.kms.rootkey.RootKey;
import coffer.node.runtime.Count;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shares of one store's root key on the drives of a node. Methods block for a limited time, and
 * go on without a drive that fails. Used by one thread at a time.
 */
@NullMarked
final class KeyShares {
  private static final Logger LOG = LoggerFactory.getLogger(KeyShares.class);

  private final String store;
  private final Duration patience;
  private final Map<Path, DriveThread> threads = new HashMap<>();
  private final Map<Path, String> failures = new HashMap<>();

  KeyShares(String store, Duration patience) {
    this.store = store;
    this.patience = patience;
  }

  /** The files of those drives that have one, unless it is of another store. */
  Map<Path, KeyShareFile> read(Collection<Path> drives) {
    return on(
        drives,
        drive ->
            KeyShareFile.on(drive)
                .filter(file -> file.shares().stream().allMatch(of -> of.store().equals(store))));
  }

  /** The generation on these drives that gives the key with most shares to spare. */
  Optional<Generation> giving(RootKey key, Collection<Path> drives) {
    return giving(key, read(drives));
  }

  private static Optional<Generation> giving(RootKey key, Map<Path, KeyShareFile> files) {
    return Generation.among(files.values()).stream().filter(each -> each.gives(key)).findFirst();
  }

  /**
   * Makes a new generation, unless exactly these drives hold one with this threshold. With too few
   * drives for that, the old shares stay, since the missing drives may return.
   *
   * @return whether enough of the drives hold such a generation now
   */
  boolean spread(RootKey key, List<Path> drives, int threshold) {
    var files = read(drives);
    if (drives.size() < threshold) {
      erase(drives.stream().filter(drive -> isOfOtherKey(files.get(drive), key)).toList());
      return false;
    }
    var found = Generation.among(files.values());
    boolean settled =
        found.size() == 1
            && found.getFirst().threshold() == threshold
            && found.getFirst().shares().size() == drives.size()
            && files.values().stream().allMatch(file -> file.shares().size() == 2)
            && found.getFirst().isWhole(key);
    return settled || renew(key, drives, threshold, files);
  }

  private static boolean isOfOtherKey(@Nullable KeyShareFile file, RootKey key) {
    return file != null
        && file.shares().stream().noneMatch(of -> of.key().equals(key.fingerprint()));
  }

  /** No share of the generation that gives the key is overwritten before the next one does. */
  private boolean renew(
      RootKey key, List<Path> drives, int threshold, Map<Path, KeyShareFile> files) {
    var next = Generation.split(store, key, threshold, drives.size()).shares();
    var kept = giving(key, files).map(Generation::id);
    var taken =
        on(
            drives,
            drive -> {
              var file = KeyShareFile.on(drive);
              int slot = kept.flatMap(id -> file.map(old -> old.slotBeside(id))).orElse(0);
              KeyShareFile.write(drive, slot, next.get(drives.indexOf(drive)));
              return Optional.of(slot);
            });
    if (taken.size() < threshold) {
      return false;
    }
    on(
        taken.keySet(),
        drive -> {
          KeyShareFile.write(
              drive, 1 - taken.getOrDefault(drive, 0), next.get(drives.indexOf(drive)));
          return Optional.empty();
        });
    LOG.info(
        "new shares of the root key are on {}, and any {} give the key",
        Count.of(taken.size(), "drive"),
        threshold);
    return true;
  }

  /** Erases the shares on these drives, and returns whether none is left. */
  boolean erase(Collection<Path> drives) {
    var held = read(drives).keySet();
    return on(
                held,
                drive -> {
                  KeyShareFile.erase(drive);
                  return Optional.of(drive);
                })
            .size()
        == held.size();
  }

  private interface Task<T> {
    Optional<T> on(Path drive) throws IOException;
  }

  /** Runs a task on the drives side by side, and returns the results that there are. */
  private <T> Map<Path, T> on(Collection<Path> drives, Task<T> task) {
    var answers = new LinkedHashMap<Path, DriveThread.Answer<Optional<T>>>();
    for (var path : drives) {
      var thread = threads.computeIfAbsent(path, DriveThread::new);
      if (!thread.isBusy()) {
        answers.put(path, thread.ask(() -> task.on(path)));
      }
    }
    var results = new LinkedHashMap<Path, T>();
    answers.forEach(
        (path, answer) -> {
          try {
            answer.within(patience).ifPresent(result -> results.put(path, result));
          } catch (IOException failed) {
            var reason = Reason.of(failed);
            if (!reason.equals(failures.put(path, reason))) {
              LOG.warn("cannot use the share of the root key on {}: {}", path, reason);
            }
          }
        });
    return results;
  }
}
