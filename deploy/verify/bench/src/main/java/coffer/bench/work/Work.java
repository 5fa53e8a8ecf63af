package coffer.bench.work;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The kinds of work: one operation, or several in fixed shares. */
public enum Work {
  PUT(Operation.PUT),
  GET(Operation.GET),
  HEAD(Operation.HEAD),
  DELETE(Operation.DELETE),
  LIST(Operation.LIST),
  /** Writes exceed deletes, so that there is always something to read. */
  MIXED(Map.of(Operation.GET, 45, Operation.PUT, 15, Operation.DELETE, 10, Operation.HEAD, 30)),
  RANGE(Operation.RANGE),
  MULTIPART(Operation.MULTIPART),
  SESSION(Operation.SESSION);

  private static final int PERCENT = 100;

  private final Operation[] drawn = new Operation[PERCENT];

  Work(Operation only) {
    this(Map.of(only, PERCENT));
  }

  Work(Map<Operation, Integer> shares) {
    int at = 0;
    for (var operation : Operation.values()) {
      int share = shares.getOrDefault(operation, 0);
      Arrays.fill(drawn, at, at + share, operation);
      at += share;
    }
    if (at != PERCENT) {
      throw new IllegalArgumentException(name() + " adds up to " + at + " percent");
    }
  }

  /** Returns a random operation, according to the shares. */
  public Operation draw(RandomGenerator random) {
    return drawn[random.nextInt(PERCENT)];
  }

  /** Returns the share of an operation, in percent. */
  public int share(Operation operation) {
    return (int) Arrays.stream(drawn).filter(operation::equals).count();
  }

  /** Whether the work depends on the object size. */
  public boolean sized() {
    return switch (this) {
      case PUT, GET, MIXED, RANGE, MULTIPART -> true;
      case HEAD, DELETE, LIST, SESSION -> false;
    };
  }

  /** Returns the default object size. */
  public long defaultBytes() {
    return switch (this) {
      case PUT, GET, HEAD, DELETE, LIST, MIXED, SESSION -> 4 << 10;
      case RANGE -> 16 << 20;
      case MULTIPART -> 1 << 30;
    };
  }

  /** Returns the name on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Parses {@code put,get,...}; {@code all} stands for all kinds.
   *
   * @throws IllegalArgumentException for an unknown name
   */
  public static List<Work> list(String words) {
    if (words.equals("all")) {
      return List.of(values());
    }
    return Arrays.stream(words.split(",", -1)).map(Work::named).toList();
  }

  private static Work named(String word) {
    return Arrays.stream(values())
        .filter(work -> work.word().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown --work "
                        + word
                        + "; known: "
                        + Arrays.stream(values())
                            .map(Work::word)
                            .collect(Collectors.joining(", "))));
  }
}
