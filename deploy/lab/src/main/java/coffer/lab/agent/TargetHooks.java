package coffer.lab.agent;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** What a node does before each request to a webhook or another site: nothing, unless it is cut. */
public final class TargetHooks {
  private static final String UNREACHABLE = "unreachable=";

  private static volatile List<String> unreachable = List.of();

  private TargetHooks() {}

  /**
   * Returns a condition, to be appended to the others.
   *
   * @param id such as {@code webhook/NAME}
   */
  public static String setting(String id) {
    return "," + UNREACHABLE + id;
  }

  /**
   * @param text as for {@link NodeHooks#set}
   */
  static void set(String text) {
    unreachable =
        Stream.of(text.split(","))
            .filter(word -> word.startsWith(UNREACHABLE))
            .map(word -> word.substring(UNREACHABLE.length()))
            .toList();
  }

  /** Called with the record of a webhook before each request to it. */
  public static void posting(Object webhook) throws ReflectiveOperationException {
    if (isUnreachable(webhook)) {
      throw new CompletionException(refused());
    }
  }

  /** Called with the link to a site before each request over it. */
  public static void sending(Object link) throws ReflectiveOperationException {
    if (!unreachable.isEmpty() && isUnreachable(DriveHooks.field(link, "site"))) {
      throw new UncheckedIOException(refused());
    }
  }

  private static boolean isUnreachable(Object target) throws ReflectiveOperationException {
    return !unreachable.isEmpty()
        && unreachable.contains((String) target.getClass().getMethod("id").invoke(target));
  }

  private static ConnectException refused() {
    return new ConnectException("Connection refused");
  }
}
