package coffer.simulation.machine;

import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Replace;
import coffer.simulation.jvm.hook.Hooks;
import coffer.simulation.scheduler.Scheduler;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Hides what differs between two runs on a real file system: the times of files, the order of a
 * folder's entries, and the name of the working directory.
 */
public final class FileSystemPatches {
  private static final String ATTRIBUTES = "sun.nio.fs.UnixFileAttributes#";
  private static final FileTime START = FileTime.from(Scheduler.EPOCH);

  /** No run gets this far, so no node concludes from the time that a folder is unchanged. */
  private static final FileTime FUTURE = FileTime.from(Scheduler.EPOCH.plus(Duration.ofDays(365)));

  /** The times that nodes have given to files, by their inodes. */
  private static final Map<Object, FileTime> SET_TIMES = new HashMap<>();

  /** Whether a patch is calling the method that it replaces. No thread blocks meanwhile. */
  private static boolean callsOriginal;

  private FileSystemPatches() {}

  static void forgetFiles() {
    SET_TIMES.clear();
  }

  @After("java.nio.file.Files#setLastModifiedTime")
  static void noteTime(Path result, Path file, FileTime time) throws IOException {
    SET_TIMES.put(Files.readAttributes(file, BasicFileAttributes.class).fileKey(), time);
  }

  @Replace(ATTRIBUTES + "lastModifiedTime")
  static FileTime modified(BasicFileAttributes file) {
    return SET_TIMES.getOrDefault(file.fileKey(), START);
  }

  @Replace("java.io.File#lastModified")
  static long modifiedMillis(File file) {
    return file.exists() ? START.toMillis() : 0;
  }

  @Replace({ATTRIBUTES + "creationTime", ATTRIBUTES + "lastAccessTime"})
  static FileTime created() {
    return START;
  }

  @Replace(ATTRIBUTES + "ctime")
  static FileTime changed() {
    return FUTURE;
  }

  /** The names descend, so that code which expects a sorted folder fails. */
  @Replace("sun.nio.fs.UnixSecureDirectoryStream#iterator")
  static Object entries(DirectoryStream<Path> folder) {
    if (callsOriginal) {
      return Hooks.PROCEED;
    }
    var entries = new ArrayList<Path>();
    callsOriginal = true;
    try {
      folder.forEach(entries::add);
    } finally {
      callsOriginal = false;
    }
    entries.sort(Comparator.reverseOrder());
    return entries.iterator();
  }

  @After("java.io.File#normalizedList")
  static void sortNames(String @Nullable [] names) {
    if (names != null) {
      Arrays.sort(names, Comparator.reverseOrder());
    }
  }

  @Replace("sun.nio.fs.UnixPath#toRealPath")
  static Object realPath(Path file, LinkOption[] options) throws IOException {
    if (callsOriginal || !file.startsWith(Host.ROOT)) {
      return Hooks.PROCEED;
    }
    callsOriginal = true;
    try {
      return Host.ROOT.resolve(Host.ROOT.toRealPath(options).relativize(file.toRealPath(options)));
    } finally {
      callsOriginal = false;
    }
  }
}
