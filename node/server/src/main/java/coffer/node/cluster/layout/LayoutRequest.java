package coffer.node.cluster.layout;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an operator asks about layouts and maintenance; a {@code LayoutReport} answers it. */
public sealed interface LayoutRequest {
  /** For the layouts as they are stored. */
  record Show() implements LayoutRequest {}

  /**
   * For the layouts after a change.
   *
   * @param apply whether to store them
   * @param code {@code auto}, {@code off} or a code; null leaves it as it is
   * @param without nodes to plan without
   */
  record Change(boolean apply, @Nullable String code, List<String> without, List<NewNode> added)
      implements LayoutRequest {
    public static final int ADDED_MAX = 1000;
  }

  /** A node to plan with, which does not exist. */
  record NewNode(String zone, long bytes, int drives) {
    public static final String ZONE = "[A-Za-z0-9_-]{1,63}";
    public static final long BYTES_MAX = 1L << 52;
    public static final int DRIVES_MAX = 1000;

    /** Whether it is within these limits. */
    @JsonIgnore
    public boolean isValid() {
      return zone.matches(ZONE)
          && bytes > 0
          && bytes <= BYTES_MAX
          && drives > 0
          && drives <= DRIVES_MAX;
    }
  }

  /**
   * Starts or ends maintenance.
   *
   * @param node null for all
   * @param seconds from now on; 0 ends it
   */
  record Maintenance(@Nullable String node, long seconds) implements LayoutRequest {
    public static final Duration USUAL = Duration.ofHours(4);
    public static final Duration LONGEST = Duration.ofDays(7);
  }
}
