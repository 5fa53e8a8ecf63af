package coffer.node.runtime;

import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the errors of a disk apart, in a failure or any of its causes. Java and RocksDB report them
 * only by the C library's text, so the launcher turns off its translation.
 */
public final class DiskErrors {
  /** RocksDB has one code for failed reads and writes, and names the operation only in its text. */
  private static final Pattern READ =
      Pattern.compile(
          "(?i)while (pread|reading|prefetching|stat |open[a-z ]* read)|cannot be read");

  private DiskErrors() {}

  /** Whether the device has failed a call (EIO), or ext4 or XFS has met damage of its own. */
  public static boolean isIoError(Throwable failure) {
    return mentions(failure, "Input/output error", "Bad message", "Structure needs cleaning");
  }

  public static boolean isReadOnly(Throwable failure) {
    return mentions(failure, "Read-only file system");
  }

  /** Whether the file system {@link #isReadOnly}, or a file is immutable. */
  public static boolean isWriteProtected(Throwable failure) {
    return isReadOnly(failure) || mentions(failure, "Operation not permitted");
  }

  public static boolean isFull(Throwable failure) {
    return mentions(failure, "No space left");
  }

  /** Whether space or file handles have run out, which says nothing against the disk. */
  public static boolean isShortage(Throwable failure) {
    return isFull(failure) || mentions(failure, "quota exceeded", "Too many open files");
  }

  /** Whether a write has failed because of the disk, and so may succeed later. */
  public static boolean isFailedWrite(Throwable failure) {
    return isFull(failure)
        || isIoError(failure)
        || isReadOnly(failure)
        || isMissingFile(failure)
        || mentions(failure, "quota exceeded");
  }

  /** Whether RocksDB has tried to read a file that is missing or has an unreadable sector. */
  public static boolean isFailedRead(Throwable failure) {
    return READ.matcher(String.valueOf(failure.getMessage())).find()
        && (isIoError(failure) || isMissingFile(failure));
  }

  private static boolean isMissingFile(Throwable failure) {
    return causes(failure).anyMatch(NoSuchFileException.class::isInstance)
        || mentions(failure, "No such file or directory");
  }

  private static boolean mentions(Throwable failure, String... texts) {
    return causes(failure)
        .anyMatch(cause -> Stream.of(texts).anyMatch(String.valueOf(cause.getMessage())::contains));
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }
}
