package coffer.lab.agent;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * What the chunk store of a drive does before each use: nothing, unless a fault of that drive is
 * under way.
 */
public final class DriveHooks {
  /** The names of conditions, whose values are the folders of drives. */
  public static final String HUNG = "drive-hung";

  public static final String FULL = "drive-full";

  /** The start of a name, which ends with the delay in milliseconds. */
  public static final String SLOW = "drive-slow-";

  private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The drives of a lab share a file system, so only identity tells their file stores apart. */
  private static final Map<Object, Path> FOLDERS =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private static volatile List<Path> hung = List.of();
  private static volatile List<Path> full = List.of();
  private static volatile List<Delay> slow = List.of();

  private record Delay(Path folder, long millis) {}

  private DriveHooks() {}

  /** Returns a condition, to be appended to the others. */
  public static String setting(String name, Path folder) {
    return "," + name + "=" + URLEncoder.encode(folder.toString(), StandardCharsets.UTF_8);
  }

  /**
   * @param text as for {@link NodeHooks#set}
   */
  static void set(String text) {
    hung = folders(text, HUNG);
    full = folders(text, FULL);
    slow =
        Stream.of(text.split(","))
            .filter(word -> word.startsWith(SLOW))
            .map(DriveHooks::delay)
            .toList();
  }

  private static Delay delay(String word) {
    var name = word.substring(0, word.indexOf('='));
    return new Delay(folders(word, name).getFirst(), Long.parseLong(name.substring(SLOW.length())));
  }

  private static List<Path> folders(String text, String name) {
    return Stream.of(text.split(","))
        .filter(word -> word.startsWith(name + "="))
        .map(
            word ->
                Path.of(
                    URLDecoder.decode(word.substring(name.length() + 1), StandardCharsets.UTF_8)))
        .toList();
  }

  /**
   * Called at the start of {@code ChunkStore.use}, which a node with several drives calls every
   * second.
   */
  public static void using(Object store) throws ReflectiveOperationException, InterruptedException {
    if (hung.isEmpty() && full.isEmpty() && slow.isEmpty()) {
      return;
    }
    var folder = (Path) field(store, "folder");
    FOLDERS.put(field(field(store, "freeSpace"), "disk"), folder);
    for (var delay : slow) {
      if (folder.startsWith(delay.folder())) {
        Thread.sleep(delay.millis());
      }
    }
    while (hung.stream().anyMatch(folder::startsWith)) {
      LockSupport.parkNanos(POLL_NS);
    }
  }

  static boolean isFull(FileStore disk) {
    var folder = full.isEmpty() ? null : FOLDERS.get(disk);
    return folder != null && full.stream().anyMatch(folder::startsWith);
  }

  static Object field(Object of, String name) throws ReflectiveOperationException {
    var field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(of);
  }
}
