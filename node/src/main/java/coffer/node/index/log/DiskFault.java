package coffer.node.index.log;

import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells failures of the disk from other failures, which only their text allows. */
public final class DiskFault {
  /** The texts of EIO, and of the errors by which ext4 and XFS report their own damage. */
  private static final List<String> IO_ERRORS =
      List.of("Input/output error", "Bad message", "Structure needs cleaning");

  private static final List<String> REFUSALS =
      List.of("Read-only file system", "Disk quota exceeded", "No such file or directory");

  private DiskFault() {}

  /** Whether the disk could not read, write or flush a block. */
  public static boolean isIoError(Throwable failure) {
    return causes(failure).anyMatch(cause -> mentions(cause, IO_ERRORS));
  }

  /** Whether a write has failed because of the disk, and so may succeed later. */
  public static boolean in(Throwable failure) {
    return DiskFull.in(failure)
        || isIoError(failure)
        || causes(failure)
            .anyMatch(cause -> cause instanceof NoSuchFileException || mentions(cause, REFUSALS));
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  private static boolean mentions(Throwable failure, List<String> texts) {
    return texts.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
  }
}
