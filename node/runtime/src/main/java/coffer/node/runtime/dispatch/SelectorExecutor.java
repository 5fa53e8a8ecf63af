package coffer.node.runtime.dispatch;

import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/**
 * The configurator of {@code coffer.selector-dispatcher}, which runs only the turns of the selector
 * of clients' sockets: idle {@link RequestThreads} run them.
 */
public final class SelectorExecutor extends ExecutorServiceConfigurator {
  private final DispatcherPrerequisites system;

  public SelectorExecutor(Config config, DispatcherPrerequisites system) {
    super(config, system);
    this.system = system;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return () -> new Turns(RequestThreads.of(system, threads));
  }

  /** Stops with the threads, which the other dispatcher shuts down. */
  private static final class Turns extends AbstractExecutorService {
    private final RequestThreads threads;

    private Turns(RequestThreads threads) {
      this.threads = threads;
    }

    @Override
    public void execute(Runnable turn) {
      threads.executeTurn(turn);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return threads.awaitTermination(timeout, unit);
    }
  }
}
