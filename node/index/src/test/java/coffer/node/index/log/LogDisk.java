package coffer.node.index.log;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;

/**
 * A faulty disk under the log of a real Ratis server. Ratis's log writer calls its state machine
 * before each flush, while the entries are still in its buffer, and this class answers that call.
 */
public final class LogDisk implements StateMachine.DataApi, AutoCloseable {
  private final RaftServer server;
  private final Semaphore stalledFlushes = new Semaphore(0);
  private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);
  private volatile LongSupplier delayMillis = () -> 0;

  private LogDisk(RaftServer server) {
    this.server = server;
  }

  /** For a server with one group. */
  public static LogDisk under(ReplicatedLogs logs)
      throws IOException, ReflectiveOperationException {
    var server = (RaftServer) field(logs, "server").get(logs);
    var division = server.getDivision(server.getGroupIds().iterator().next());
    var writer = field(division.getRaftLog(), "fileLogWorker").get(division.getRaftLog());
    var disk = new LogDisk(server);
    var machine =
        Proxy.newProxyInstance(
            StateMachine.class.getClassLoader(),
            new Class<?>[] {StateMachine.class},
            (_, method, arguments) ->
                method.getName().equals("data")
                    ? disk
                    : method.invoke(division.getStateMachine(), arguments));
    field(writer, "stateMachine").set(writer, machine);
    return disk;
  }

  static Field field(Object owner, String name) throws NoSuchFieldException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  public RaftServer server() {
    return server;
  }

  @Override
  public CompletableFuture<Void> flush(long index) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis.getAsLong()));
    var outcome = thawed;
    if (!outcome.isDone()) {
      stalledFlushes.release();
    }
    return outcome;
  }

  public void delayFlushes(LongSupplier millis) {
    delayMillis = millis;
  }

  public void freeze() {
    thawed = new CompletableFuture<>();
  }

  public void awaitStalledFlush() throws InterruptedException {
    stalledFlushes.acquire();
  }

  public void thaw() {
    thawed.complete(null);
  }

  /** Fails the flushes of a frozen disk, whose entries never reach it. */
  public void loseFlushes() {
    thawed.completeExceptionally(new IOException("Input/output error"));
  }

  @Override
  public void close() {
    thaw();
  }
}
