package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cli.option.SharedOptions;
import coffer.node.config.StartException;
import coffer.node.rekey.RekeyEvent;
import coffer.node.rekey.RekeyEvent.Kind;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Prints the answer to {@code coffer retire-key} and {@code coffer rekey} as it arrives. */
final class RekeyOutput {
  static final String DRY_RUN = "lists what depends on the old material, and changes nothing";

  private RekeyOutput() {}

  /** Returns only if the node has said that nothing depends on the old material. */
  static <I> void follow(SharedOptions store, AdminRoute<I, RekeyEvent> route, I input) {
    var last = new AtomicReference<@Nullable RekeyEvent>();
    try (var admin = store.admin()) {
      admin.follow(
          route,
          input,
          event -> {
            last.set(event);
            store.print(event, () -> text(event));
          });
    } catch (AdminException failed) {
      throw last.get() == null ? failed : interrupted(failed.getMessage());
    }
    var verdict =
        Optional.ofNullable(last.get())
            .filter(event -> event.event() == Kind.COMPLETE || event.event() == Kind.INCOMPLETE)
            .orElseThrow(() -> interrupted("the answer was cut off"));
    if (verdict.event() == Kind.INCOMPLETE) {
      throw new StartException(verdict.message());
    }
  }

  private static StartException interrupted(@Nullable String reason) {
    return new StartException("interrupted: " + reason + ". Repeat the command to continue");
  }

  private static String text(RekeyEvent event) {
    return switch (event.event()) {
      case STEP, PROGRESS, COMPLETE -> "coffer: " + event.message() + "\n";
      case DEPENDENT, OBSTACLE, MANUAL ->
          event.event().name().toLowerCase(Locale.ROOT) + ": " + event.message() + "\n";
      case INCOMPLETE -> "";
    };
  }
}
