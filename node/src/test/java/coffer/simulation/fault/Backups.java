package coffer.simulation.fault;

import coffer.node.backup.Backup;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.restore.BucketRestore;
import coffer.node.backup.service.GarbageHold;
import coffer.simulation.client.Clients;
import coffer.simulation.cluster.Time;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backups and restores, which the operator repeats through any node until they succeed. */
final class Backups {
  private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
  private static final Duration COMMAND_MAX = Duration.ofMinutes(10);

  /** All backups of a run go here, so that each builds on earlier and interrupted ones. */
  private static final FolderPlace PLACE = new FolderPlace(Host.ROOT.resolve("backups"));

  private record Made(String id, long begunNanos, long endedNanos) {}

  private Backups() {}

  /** Restores a new backup into a new bucket, which must show each key as it was meanwhile. */
  static void backUpAndRestore(Injection fault) {
    if (fault.claim(PLACE)) {
      fault.begin("the cluster");
      fault.cluster.noteHold(GarbageHold.LASTS);
      long bytesPerSecond = 500_000L << fault.random.nextInt(6);
      var made =
          Time.retry(
              "a backup succeeds",
              COMMAND_MAX,
              () -> fault.cluster.any().run(_ -> backUp(bytesPerSecond)));
      var copy = "restored" + made.begunNanos();
      var request = new BucketRestore.Request(Clients.BUCKET, "key", copy, false, false, false);
      Time.retry(
          "a backup can be restored",
          COMMAND_MAX,
          () ->
              fault
                  .cluster
                  .any()
                  .run(
                      _ ->
                          BucketRestore.run(
                              data(), PLACE, made.id(), request, Clock.systemUTC(), LOG::info)));
      fault.clients.readCopy(copy, made.begunNanos(), made.endedNanos(), COMMAND_MAX);
    }
  }

  private static Made backUp(long bytesPerSecond) throws IOException {
    long begun = Scheduler.current().nanos();
    var manifest =
        Backup.run(Backups::data, PLACE, bytesPerSecond, true, Clock.systemUTC(), LOG::info)
            .manifest();
    if (!manifest.wasComplete()) {
      throw new IOException("the backup is incomplete");
    }
    return new Made(manifest.id(), begun, Scheduler.current().nanos());
  }

  private static Path data() {
    return Host.current().devices().getFirst().folder();
  }
}
