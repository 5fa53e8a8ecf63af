package coffer.simulation.standin;

import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.scheduler.SimulatedProcess;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.thirdparty.io.grpc.BindableService;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedRunnable;

/** Lets the real Ratis run in the simulation, with its own elections, appenders and log files. */
public final class RatisPatches {
  /** The number of entries after which the logs of a process are purged. */
  public record LogLength(int entries) {}

  private RatisPatches() {}

  @Replace("org.apache.ratis.grpc.server.GrpcServerProtocolClient#buildChannel")
  static GrpcChannel channel(Object client, RaftPeer peer) {
    return new GrpcChannel(peer.getAddress());
  }

  @Replace("org.apache.ratis.grpc.server.GrpcServicesImpl$Builder#newServer")
  static GrpcServer server(Object builder) {
    BindableService service =
        Internals.call(
            Internals.method(builder.getClass(), "newGrpcServerProtocolService", 0), builder);
    return new GrpcServer(service.bindService(), Internals.get(builder, "serverPort"));
  }

  /** A short run writes few entries, so logs must be short for replicas to fall behind them. */
  @After("coffer.node.index.log.raft.RatisSettings#properties")
  static void shortenLog(RaftProperties properties) {
    int entries = SimulatedProcess.current().get(LogLength.class).entries();
    Log.setPreallocatedSize(properties, SizeInBytes.valueOf("16KB"));
    Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(entries * 512L));
    Log.setPurgeGap(properties, entries / 4);
    Log.setPurgePreservationLogNum(properties, entries / 4);
    Snapshot.setAutoTriggerThreshold(properties, entries);
  }

  /** The original has threads that all nodes of a JVM would share. */
  @Replace("org.apache.ratis.util.TimeoutTimer#onTimeout")
  static void onTimeout(
      Object timer, TimeDuration delay, CheckedRunnable<?> task, Consumer<Throwable> onFailure) {
    SimulatedProcess.current()
        .spawnAfter(
            delay.toLong(TimeUnit.NANOSECONDS),
            () -> {
              try {
                task.run();
              } catch (Throwable failure) {
                onFailure.accept(failure);
              }
            });
  }

  @Replace("org.apache.ratis.util.JvmPauseMonitor#getGcTimes")
  static Map<String, ?> noCollections() {
    return Map.of();
  }

  /** The JVM has one registry of JMX, which would keep every killed node. */
  @Replace("org.apache.ratis.thirdparty.com.codahale.metrics.jmx.JmxReporter#start")
  static void registerNoMetrics() {}

  @Replace({
    "org.apache.ratis.server.storage.RaftStorageDirectoryImpl#lock",
    "org.apache.ratis.thirdparty.com.codahale.metrics.Timer#update",
    "org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext#newEngine",
    "org.apache.ratis.util.VersionInfo#printStartupMessages",
    "org.apache.ratis.util.JmxRegister#register",
    "org.apache.ratis.util.NettyUtils#newEventLoopGroup",
    "org.apache.ratis.util.NettyUtils#shutdownGracefully"
  })
  static void skip() {}
}
