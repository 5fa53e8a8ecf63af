package coffer.node.index.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.StartsCluster;
import coffer.node.peer.PeerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Of three replicas in processes of their own, one catches up over a throttled link while the
 * others take writes. It is killed after a third of the files, and its source after two thirds.
 *
 * <p>It runs with {@code -Dcoffer.long}. System properties {@code coffer.catchup.*}: {@code
 * index-mib}, {@code link-kib} and {@code writes-kib} a second, {@code kept-mib} for the kept log,
 * and {@code streams} to send rows as earlier releases do and kill nobody: the replica then starts
 * over until the test fails.
 */
@StartsCluster
@Timeout(1_800)
final class CatchUpIT {
  static final long INDEX_BYTES = Long.getLong("coffer.catchup.index-mib", 32) << 20;

  private static final long LINK_RATE = Long.getLong("coffer.catchup.link-kib", 8_192) << 10;
  private static final long WRITE_RATE = Long.getLong("coffer.catchup.writes-kib", 1_024) << 10;

  /** What a kill loses in the buffers of sockets, and the talk of Raft and TLS. */
  private static final long SLACK_BYTES = (8 << 20) + INDEX_BYTES / 20;

  private final ThrottledLink link = new ThrottledLink(LINK_RATE);
  private List<ReplicaProcess> all = List.of();

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void replicaCatchesUpThoughEitherSideIsKilled(@TempDir Path folder) throws Exception {
    PeerNode.authority(folder.resolve("tls"));
    try (link;
        var a = new ReplicaProcess(folder.resolve("a"), link);
        var b = new ReplicaProcess(folder.resolve("b"), link);
        var c = new ReplicaProcess(folder.resolve("c"), link)) {
      all = List.of(a, b, c);
      formWithout(a, b, c);
      long filled = a.number("applied");
      long before = link.bytes();
      long began = System.nanoTime();
      a.ask("write " + WRITE_RATE);
      b.ask("write " + WRITE_RATE);
      restart(c);
      if (Boolean.getBoolean("coffer.catchup.streams")) {
        await("catching up", () -> caughtUp(c, a));
        return;
      }
      await("a third", () -> c.number("received") > INDEX_BYTES / 3);
      long checkpoint = c.number("total");
      var source = c.ask("source").equals("a") ? a : b;
      restart(c);
      await("two thirds", () -> c.number("received") > INDEX_BYTES * 2 / 3);
      restart(source);
      await("catching up", () -> caughtUp(c, source));
      var took = Duration.ofNanos(System.nanoTime() - began);
      all.forEach(replica -> replica.ask("write 0"));
      await("one position", () -> answers("applied").size() == 1 && answers("digest").size() == 1);

      long written = (a.number("applied") - filled) * 2 * ReplicaMain.ROW_BYTES;
      long sent = link.bytes() - before;
      System.out.printf(
          "caught up in %d s with identical rows: index %d MiB, checkpoint %d MiB,"
              + " written meanwhile %d MiB, transferred %d MiB (%.2f times both)%n",
          took.toSeconds(),
          INDEX_BYTES >> 20,
          checkpoint >> 20,
          written >> 20,
          sent >> 20,
          (double) sent / (checkpoint + written));
      assertTrue(written > 0);
      assertTrue(sent < checkpoint + written + SLACK_BYTES, "something was sent twice");
      assertEquals(List.of(""), answers("source"));
    }
  }

  /** Forms the group, and fills it while {@code absent} is down. */
  private void formWithout(ReplicaProcess a, ReplicaProcess b, ReplicaProcess absent)
      throws IOException {
    for (var replica : all) {
      replica.launch(all);
    }
    all.forEach(ReplicaProcess::awaitReady);
    var voters =
        "voters %s:%d %s:%d %s:%d"
            .formatted(
                a.raftId,
                a.raftPort,
                b.raftId,
                b.raftPort,
                absent.raftId,
                link.relayTo(() -> absent.raftPort));
    await("three voters", () -> all.stream().anyMatch(one -> one.ask(voters).equals("true")));
    absent.close();
    for (long left = INDEX_BYTES; left > 0; pause()) {
      left -= a.number("fill " + left);
      left -= b.number("fill " + left);
    }
  }

  private void restart(ReplicaProcess replica) throws IOException {
    replica.close();
    replica.launch(all);
    replica.awaitReady();
    replica.ask("write " + WRITE_RATE);
  }

  /** Whether it follows the writes, which go on. */
  private static boolean caughtUp(ReplicaProcess replica, ReplicaProcess other) {
    long reached = other.number("applied");
    pause();
    return replica.ask("source").isEmpty()
        && replica.number("applied") >= reached
        && other.number("applied") > reached;
  }

  private List<String> answers(String command) {
    return all.stream().map(replica -> replica.ask(command)).distinct().toList();
  }

  private void await(String what, BooleanSupplier condition) {
    long seconds = 120 + 5 * INDEX_BYTES / LINK_RATE;
    long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(link.bytes() < 5 * INDEX_BYTES, "five times the index was sent before " + what);
      assertTrue(System.nanoTime() - deadline < 0, "not in time: " + what);
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(50);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
