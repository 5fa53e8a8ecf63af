package coffer.bench.store;

import coffer.node.storage.disk.Disk;
import coffer.worker.Workers;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Clock;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A chunk store with an actor system of its own, since each system can have only one. */
record OpenDisk(ActorSystem<Void> system, Disk disk) implements AutoCloseable {
  static OpenDisk in(Path chunks) {
    var local = ConfigFactory.parseString("pekko.actor.provider = local");
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "store", local.withFallback(ConfigFactory.load()));
    return new OpenDisk(system, Disk.open(chunks, Clock.systemUTC(), system, new Workers()));
  }

  @Override
  public void close() {
    disk.close();
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
