package coffer.simulation.scheduler;

import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.ProcessStatics;
import coffer.simulation.jvm.hook.Hooks;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers the hooks of rewritten code for one run. */
final class HookReceiver implements Hooks.Receiver {
  private final Scheduler scheduler;
  private final Map<String, List<Patch>> patches;

  HookReceiver(Scheduler scheduler, List<Patch> patches) {
    this.scheduler = scheduler;
    // Rewritten code has interned keys, which a lookup then need not compare.
    this.patches =
        patches.stream().collect(Collectors.groupingBy(patch -> patch.site().key().intern()));
  }

  @Override
  public @Nullable Object call(String key, Object[] arguments) throws Throwable {
    try {
      for (var patch : patches.getOrDefault(key, List.of())) {
        var result = patch.action().run(arguments);
        if (result != Hooks.PROCEED) {
          return result;
        }
      }
      return Hooks.PROCEED;
    } catch (AssertionError | LinkageError failure) {
      // The calling code might swallow it.
      scheduler.fail(failure);
      throw failure;
    }
  }

  @Override
  public long nanoTime() {
    return scheduler.readClock();
  }

  @Override
  public long currentTimeMillis() {
    return SimulatedProcess.current().wallClock().toEpochMilli();
  }

  @Override
  public Thread currentThread() {
    return Objects.requireNonNull(scheduler.running()).identity();
  }

  @Override
  public Object getStatic(String field) {
    var statics = SimulatedProcess.current().statics;
    if (!statics.containsKey(field)) {
      var owner = Internals.type(field.substring(0, field.indexOf('.')).replace('/', '.'));
      Internals.call(Internals.method(owner, ProcessStatics.INITIALIZER, 0), null);
    }
    return statics.get(field);
  }

  @Override
  public void putStatic(String field, Object value) {
    var process = SimulatedProcess.current();
    process.statics.put(field, process.replacedStatics.getOrDefault(field, value));
  }
}
