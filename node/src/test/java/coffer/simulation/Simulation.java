package coffer.simulation;

import ch.qos.logback.core.status.NopStatusListener;
import coffer.node.backup.SimulatedBackupSocket;
import coffer.simulation.check.Coverage;
import coffer.simulation.check.RareBranch;
import coffer.simulation.cluster.CrashPoint;
import coffer.simulation.cluster.SweptBlobs;
import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.PatchedJvm;
import coffer.simulation.jvm.Site;
import coffer.simulation.limit.Limit;
import coffer.simulation.limit.LimitPatches;
import coffer.simulation.limit.PeriodPatches;
import coffer.simulation.machine.DiskPatches;
import coffer.simulation.machine.FileSystemPatches;
import coffer.simulation.scheduler.RandomPatches;
import coffer.simulation.scheduler.ThreadPatches;
import coffer.simulation.standin.NodePatches;
import coffer.simulation.standin.RatisPatches;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the simulation's JVM with all patches. */
final class Simulation {
  private static final List<Class<?>> STAND_INS =
      List.of(
          ThreadPatches.class,
          RandomPatches.class,
          DiskPatches.class,
          FileSystemPatches.class,
          SimulatedBackupSocket.class,
          RatisPatches.class,
          NodePatches.class,
          SweptBlobs.class,
          LimitPatches.class,
          PeriodPatches.class);

  private static final int SEEDS_WORTH_OPTIMIZING = 10;

  /** A killed node does not free all its native memory, so a long run changes its JVM. */
  private static final int SEEDS_PER_JVM = 32;

  private Simulation() {}

  /** Returns whether all seeds have passed, or all bugs were found. */
  static boolean run(List<String> arguments, Consumer<String> output)
      throws IOException, InterruptedException {
    boolean passed = true;
    for (var batch : Options.parse(arguments).batches(SEEDS_PER_JVM)) {
      passed &= runInOneJvm(batch, output);
    }
    return passed;
  }

  private static boolean runInOneJvm(List<String> arguments, Consumer<String> output)
      throws IOException, InterruptedException {
    var options =
        new ArrayList<>(
            List.of(
                "-Dcoffer.isal=false",
                "-Dcoffer.boringssl=false",
                "-Dcoffer.system-calls=false",
                "-Dcoffer.warming-rounds=0",
                "-Dlogback.statusListenerClass=" + NopStatusListener.class.getName(),
                "-Dcoffer.repair.quiet.ms=15000",
                "-Dpekko.scheduler.tick-duration=100ms"));
    if (Options.parse(arguments).seeds().size() < SEEDS_WORTH_OPTIMIZING) {
      // The options that make the tests' JVM warm up cheaply suit a short run too.
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .filter(option -> option.matches("-XX:.?(Compile|Tier|C1).*"))
          .forEach(options::add);
    } else {
      // Only very hot methods repay the time of the optimizing compiler.
      options.addAll(
          List.of(
              "-XX:Tier4InvocationThreshold=15000",
              "-XX:Tier4MinInvocationThreshold=2000",
              "-XX:Tier4CompileThreshold=40000",
              // Ciphers get the processor's instructions only once their callers are optimized.
              "-XX:CompileCommand=quiet",
              "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.02",
              "-XX:MaxInlineLevel=6",
              "-XX:FreqInlineSize=100"));
    }

    var program = Stream.concat(Stream.of(Seeds.class.getName()), arguments.stream()).toList();
    return PatchedJvm.run(sites(Options.parse(arguments).bugs()), options, program, output) == 0;
  }

  static List<Site> sites(List<PastBug> bugs) {
    return patches(bugs, new Coverage()).stream().map(Patch::site).toList();
  }

  static List<Patch> patches(List<PastBug> bugs, Coverage coverage) {
    var patches = new ArrayList<Patch>();
    Stream.of(RareBranch.values()).forEach(branch -> patches.add(branch.countedIn(coverage)));
    Stream.of(CrashPoint.values()).map(CrashPoint::patch).forEach(patches::add);
    Stream.of(Limit.values()).flatMap(Limit::patches).forEach(patches::add);
    bugs.forEach(bug -> patches.addAll(bug.patches()));
    STAND_INS.forEach(type -> patches.addAll(Patch.declaredIn(type)));
    return patches;
  }
}
