package coffer.node.runtime.dispatch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** A thread pool of fixed size for blocking tasks, run in order of submission. */
final class BlockingThreads extends ParkingExecutor {
  private final List<Thread> threads = new ArrayList<>();

  BlockingThreads(int number, ThreadFactory factory) {
    super(number);
    for (int made = 0; made < number; made++) {
      threads.add(factory.newThread(() -> work(this::takeShared)));
    }
    threads.forEach(Thread::start);
  }

  @Override
  List<Thread> threads() {
    return threads;
  }

  @Override
  public void execute(Runnable task) {
    requireRunning();
    share(task);
  }
}
