package coffer.simulation.jvm;

import coffer.simulation.limit.Period;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which static fields each simulated process has for itself. Nodes share their classes, but
 * must not share threads, counters or locks: these would die with one node, and outlast a run.
 */
public final class ProcessStatics {
  /** The copy of a class's initializer that fills these fields for the calling process. */
  public static final String INITIALIZER = "simulation$initialize";

  private static final Pattern TYPES =
      Pattern.compile(
          "Ljava/util/concurrent/(atomic/.*|.*Executor.*|Semaphore);"
              + "|Lcoffer/.*/(Timeouts|\\w*Threads|\\w*Budget);");

  private static final Set<String> FIELDS =
      Set.of(
          "coffer/vital/VitalFile.LOCKS",
          "coffer/node/runtime/LockFile.HELD",
          "coffer/node/runtime/dispatch/RequestThreads.OF_SYSTEMS",
          "org/apache/ratis/metrics/MetricRegistries$LazyHolder.GLOBAL",
          "org/apache/ratis/server/metrics/RaftServerMetricsImpl.METRICS",
          "org/apache/ratis/util/BatchLogger.LOG_CACHE");

  /** Each seed has its own values for these. */
  private static final Set<String> PERIODS = Set.copyOf(Period.fields());

  private ProcessStatics() {}

  static boolean includes(FieldRefEntry field) {
    return isNodeCode(field.owner().asInternalName())
        && (TYPES.matcher(field.type().stringValue()).matches()
            || FIELDS.contains(nameOf(field))
            || PERIODS.contains(nameOf(field)));
  }

  static String nameOf(FieldRefEntry field) {
    return field.owner().asInternalName() + "." + field.name().stringValue();
  }

  /** Whether a class is the product's or Ratis's own. */
  static boolean isNodeCode(String name) {
    return (name.startsWith("coffer/") && !name.startsWith("coffer/simulation/"))
        || (name.startsWith("org/apache/ratis/") && !name.contains("/thirdparty/"));
  }
}
