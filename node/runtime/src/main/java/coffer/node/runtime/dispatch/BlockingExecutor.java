package coffer.node.runtime.dispatch;

import coffer.node.runtime.machine.Machine;
import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/**
 * The configurator of dispatchers whose actors block: runs them on {@link BlockingThreads}, as many
 * as the setting {@code threads}, or with {@code follows-machine} more on a server.
 */
public final class BlockingExecutor extends ExecutorServiceConfigurator {
  private static final String FOLLOWS = "follows-machine";

  private final int number;

  public BlockingExecutor(Config config, DispatcherPrerequisites system) {
    super(config, system);
    int threads = config.getInt("threads");
    boolean follows = config.hasPath(FOLLOWS) && config.getBoolean(FOLLOWS);
    number = follows ? Machine.here().blockingThreads(threads) : threads;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    var named = ParkingExecutor.named(threads, id);
    return () -> new BlockingThreads(number, named);
  }
}
