package coffer.lab.cluster;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;

/**
 * The cause of a failure in words, without the name of a class. The lab depends on no module of the
 * node, so it cannot use the one there.
 */
public final class Reason {
  private Reason() {}

  public static String of(Throwable failure) {
    var cause = failure.getCause();
    var message = failure.getMessage();
    if (cause != null && (message == null || message.equals(cause.toString()))) {
      return of(cause);
    }
    return switch (failure) {
      case AccessDeniedException _ -> message + ": permission denied";
      case NoSuchFileException _ -> message + " does not exist";
      case FileAlreadyExistsException _ -> message + " already exists";
      case FileSystemException file when file.getReason() == null -> message + ": " + kind(file);
      default -> message == null ? kind(failure) : message;
    };
  }

  /** Returns "closed channel" for a ClosedChannelException. */
  private static String kind(Throwable failure) {
    var words = failure.getClass().getSimpleName().split("(?<=[a-z])(?=[A-Z])", -1);
    return String.join(" ", words).toLowerCase(Locale.ROOT).replace(" exception", "");
  }
}
