package coffer.stage;

import coffer.durable.ProcessUser;
import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;

/**
 * The cause of a failure in words, for every message that a person reads. {@link
 * Throwable#toString} names a class, and {@link Throwable#getMessage} may be null, a bare path, or
 * the {@code toString} of a wrapped failure.
 */
public final class Reason {
  /** Libraries put the {@code toString} of a cause into their own messages. */
  private static final Pattern QUOTED_CLASS =
      Pattern.compile("\\b(?:[a-z]\\w*\\.){2,}([A-Z][\\w$]*(?:Exception|Error))\\b(: )?");

  private static final Pattern WORD_BOUNDARY =
      Pattern.compile("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|\\$");

  /** The JDK's words for bytes that are not TLS, on a socket and in an engine. */
  private static final Pattern NOT_TLS =
      Pattern.compile(
          "Unsupported or unrecognized SSL message|Unrecognized SSL message, plaintext"
              + " connection\\?");

  private Reason() {}

  /** Returns a phrase that can follow a colon, such as {@code /data/index does not exist}. */
  public static String of(Throwable failure) {
    var cause = failure.getCause();
    var message = failure.getMessage();
    if (cause != null && (message == null || message.equals(cause.toString()))) {
      // The JDK's HTTP client has no message for a refused connection, and a closed channel as
      // cause.
      return failure instanceof ConnectException && !isUnresolved(cause)
          ? "connection refused"
          : of(cause);
    }
    return switch (failure) {
      case AccessDeniedException denied ->
          "the user " + ProcessUser.name() + " may not use " + denied.getFile();
      case NoSuchFileException missing -> missing.getFile() + " does not exist";
      case FileAlreadyExistsException present -> present.getFile() + " already exists";
      case NotDirectoryException file -> file.getFile() + " is not a folder";
      case DirectoryNotEmptyException folder -> folder.getFile() + " is not empty";
      case FileSystemException file when file.getReason() == null -> message + ": " + kind(file);
      case UnknownHostException _ when message != null -> "unknown host " + message;
      case UnresolvedAddressException _ -> "unknown host";
      case ConnectException _
          when message == null || message.endsWith("failed: Connection refused") ->
          "connection refused";
      case EOFException _ when message == null -> "unexpected end of data";
      case CharacterCodingException _ -> "invalid character encoding";
      case RejectedExecutionException _ -> "the node is overloaded or shutting down";
      case NullPointerException _, ClassCastException _ -> defect(failure);
      case UncheckedIOException _ when message != null && cause != null ->
          message.contains(of(cause)) ? plain(message) : plain(message) + ": " + of(cause);
      default -> message == null ? kind(failure) : plain(message);
    };
  }

  private static boolean isUnresolved(Throwable failure) {
    var cause = failure.getCause();
    return failure instanceof UnresolvedAddressException || (cause != null && isUnresolved(cause));
  }

  /** The JVM's messages for these consist of class names; the line is what a bug report needs. */
  private static String defect(Throwable failure) {
    var frames = failure.getStackTrace();
    var line =
        frames.length == 0
            ? ""
            : " at " + frames[0].getFileName() + ":" + frames[0].getLineNumber();
    return "internal error (" + kind(failure) + line + ")";
  }

  private static String plain(String message) {
    var explained =
        NOT_TLS
            .matcher(message)
            .replaceAll("the other side does not use TLS (a URL for it must begin with http://)");
    return QUOTED_CLASS
        .matcher(explained)
        .replaceAll(quoted -> quoted.group(2) == null ? words(quoted.group(1)) : "");
  }

  /**
   * Returns only the kind of failure, where its message could quote a secret or an object's key.
   */
  public static String kind(Throwable failure) {
    var name = failure.getClass().getName();
    return words(name.substring(name.lastIndexOf('.') + 1));
  }

  /** Returns "closed channel" for {@code ClosedChannelException}. */
  private static String words(String className) {
    var words = WORD_BOUNDARY.matcher(className).replaceAll(" ").toLowerCase(Locale.ROOT);
    return switch (words) {
      case "exception", "runtime exception" -> "unknown error";
      case "io exception" -> "I/O error";
      default -> words.replace(" exception", "");
    };
  }
}
