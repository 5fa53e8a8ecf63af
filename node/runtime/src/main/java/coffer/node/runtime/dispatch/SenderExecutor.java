package coffer.node.runtime.dispatch;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** The configurator of dispatchers whose actors run on {@link SenderThreads}. */
public final class SenderExecutor extends ExecutorServiceConfigurator {
  public SenderExecutor(Config config, DispatcherPrerequisites system) {
    super(config, system);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    var named = ParkingExecutor.named(threads, id);
    return () -> new SenderThreads(Runtime.getRuntime().availableProcessors(), named);
  }
}
