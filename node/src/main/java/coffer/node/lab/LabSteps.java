package coffer.node.lab;

import coffer.node.start.RunningParts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a lab can ask of one of its nodes: to set faults, to move its time, and to reset its store.
 */
final class LabSteps {
  /** The workers that act when a date has passed. */
  private static final List<String> DUE_BY_DATE =
      List.of(
          "key rotation and deletion",
          "lifecycle",
          "expiry of jobs",
          "bounds of outboxes",
          "inventory",
          "log delivery");

  private static final Duration RUN_MAX = Duration.ofSeconds(30);

  private final LabTime time;
  private final NodeFaults faults;

  /** Those of the node's latest start. */
  private volatile Optional<RunningParts> running = Optional.empty();

  LabSteps(LabTime time, NodeFaults faults) {
    this.time = time;
    this.faults = faults;
  }

  void started(RunningParts parts) {
    running = Optional.of(parts);
  }

  /** Takes a step, and returns its result as a line of text. Blocks. */
  String take(String step, String argument) throws IOException {
    switch (step) {
      case "follow-conditions" -> faults.follow();
      case "follow-clock" -> time.follow();
      case "end-retention" -> time.endRetention();
      case "run-due" -> DUE_BY_DATE.forEach(name -> parts().workers().runNow(name, RUN_MAX));
      case "catch-up" -> parts().index().regionCaughtUp().toCompletableFuture().join();
      case "declare" -> parts().declare().run();
      case "forget" ->
          Stream.of(argument.split(" "))
              .filter(name -> !name.isEmpty())
              .forEach(s3().buckets()::forget);
      case "delete" -> {
        var parts = parts();
        return String.join(
            " ",
            new StoreEmptying(parts.index(), parts.revocations(), s3().jobs(), parts.outboxes())
                .delete());
      }
      default -> throw new IllegalArgumentException("this release of Coffer has no step " + step);
    }
    return "";
  }

  private RunningParts parts() {
    return running.orElseThrow(() -> new IllegalStateException("it has not started yet"));
  }

  private RunningParts.S3 s3() {
    return parts().s3().orElseThrow(() -> new IllegalStateException("it has no S3"));
  }
}
