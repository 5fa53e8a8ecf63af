package coffer.simulation.check;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import coffer.node.storage.Violations;
import coffer.simulation.cluster.Violation;
import coffer.simulation.limit.PeriodPatches;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Reads the log of all nodes. A violated invariant or a programming error fails the run. */
public final class LogWatch extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private final Coverage coverage;
  private final boolean prints;

  private LogWatch(Coverage coverage, boolean prints) {
    this.coverage = coverage;
    this.prints = prints;
  }

  /** Replaces all other appenders. The levels are fixed, so that printing changes no run. */
  public static void install(Coverage coverage, boolean prints) {
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    var watch = new LogWatch(coverage, prints);
    watch.start();
    context.getLogger("ROOT").addAppender(watch);
    context.getLogger("ROOT").setLevel(Level.WARN);
    context.getLogger("coffer").setLevel(Level.DEBUG);
  }

  @Override
  protected void append(ILoggingEvent event) {
    var thrown =
        event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null;
    var logger = event.getLoggerName();
    if (prints) {
      System.out.printf(
          "%9.3f %-6s %-5s %s: %s%s%n",
          Scheduler.current().nanos() / 1e9,
          SimulatedProcess.current(),
          event.getLevel(),
          logger.substring(logger.lastIndexOf('.') + 1),
          event.getFormattedMessage(),
          thrown == null ? "" : ": " + thrown);
    }
    if (logger.startsWith("coffer.") && event.getLevel().isGreaterOrEqual(Level.WARN)) {
      coverage.reached("log: " + event.getMessage());
    }
    if (event.getLevel() == Level.INFO) {
      PeriodPatches.watchLog(event.getMessage());
    }
    verdict(logger, event::getFormattedMessage, thrown).ifPresent(Scheduler.current()::fail);
  }

  static Optional<Throwable> verdict(
      String logger, Supplier<String> message, @Nullable Throwable thrown) {
    if (logger.equals(Violations.class.getName())) {
      return Optional.of(new Violation("no invariant is violated", List.of(message.get())));
    }
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .filter(
            cause -> cause instanceof Error || (logger.startsWith("coffer.") && isMistake(cause)))
        .findFirst();
  }

  private static boolean isMistake(Throwable cause) {
    return cause instanceof NullPointerException
        || cause instanceof IndexOutOfBoundsException
        || cause instanceof ClassCastException
        || cause instanceof ConcurrentModificationException;
  }
}
