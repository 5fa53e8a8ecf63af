package coffer.node.index.checkpoint;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.log.LogGroup;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.RaftTransport;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.VoterTerms;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.peer.Member;
import coffer.node.peer.PeerNode;
import coffer.node.runtime.DiskAccess;
import coffer.worker.Workers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;

/**
 * A process with one replica of one group: rows, log, transfers and calls as a node has them. It
 * answers commands on its standard input, and ends with it; see {@link ReplicaProcess}.
 */
final class ReplicaMain {
  static final String ANSWER = "answer ";
  static final int ROW_BYTES = 4 << 10;

  private static final String GROUP = "region";
  private static final int FILL_ROWS = 32;

  private final Random random = new Random();
  private final IndexRows rows;
  private final RowTransfers transfers;
  private final ReplicatedLog log;
  private final PeerNode peer;
  private volatile long bytesPerSecond;

  /**
   * @param others of each {@code name:port:Raft peer id}
   */
  private ReplicaMain(Path folder, int raftPort, List<String> others) {
    var name = folder.getFileName().toString();
    var raft = folder.resolve("raft");
    var keys = SomeRows.keys(1);
    peer = new PeerNode(PeerNode.authority(folder.resolveSibling("tls")), name);
    rows = new IndexRows(folder.resolve("index"), new RowCache(8 << 20), keys.strictGuard());
    transfers =
        new RowTransfers(
            Map.of(GROUP, rows),
            group -> keys,
            raft,
            Long.getLong("coffer.catchup.kept-mib", 16 << 10) << 20,
            peer.calls(),
            (group, leader) -> members(others, leader));
    var group = transfers.logGroup(GROUP, name.equals("a"), VoterTerms.NOBODY);
    if (Boolean.getBoolean("coffer.catchup.streams")) {
      group = new LogGroup(rows, group.founder(), group.snapshots(), group.terms());
    }
    var transport =
        new RaftTransport(new InetSocketAddress("127.0.0.1", raftPort), peer.tls().context());
    var logs =
        RatisServer.start(
            raft,
            Map.of(GROUP, group),
            transport,
            DiskAccess.DIRECT,
            new Workers(),
            ReplicaMain::shorten);
    log = logs.replicatedLog(GROUP);
    transfers.start(logs, new Workers());
    peer.server().serve(transfers.responders());
  }

  private static List<Member> members(List<String> others, Optional<String> leader) {
    return others.stream()
        .map(other -> other.split(":", -1))
        .sorted(Comparator.comparing(parts -> !leader.equals(Optional.of(parts[2]))))
        .map(parts -> PeerNode.member(parts[0], Integer.parseInt(parts[1])))
        .toList();
  }

  /** A small index gets a log that is as short in proportion. */
  private static void shorten(RaftProperties properties) {
    if (CatchUpIT.INDEX_BYTES < 1 << 30) {
      RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 100);
      RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
      RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 20);
      RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("256KB"));
    }
  }

  /** The arguments: the folder, the port of Raft, and the other nodes. */
  public static void main(String[] arguments) throws IOException {
    try {
      var words = List.of(arguments);
      var replica =
          new ReplicaMain(
              Path.of(words.get(0)),
              Integer.parseInt(words.get(1)),
              words.subList(2, words.size()));
      Thread.ofPlatform().daemon().start(replica::writeSteadily);
      var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line; (line = commands.readLine()) != null; ) {
        System.out.println(ANSWER + replica.answer(line.split(" ", -1)));
      }
    } catch (RuntimeException failed) {
      System.out.println(failed);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private Object answer(String[] words) throws IOException {
    return switch (words[0]) {
      case "port" -> peer.server().port();
      case "voters" -> changeVoters(List.of(words).subList(1, words.length));
      case "fill" -> fill(Long.parseLong(words[1]));
      case "write" -> {
        bytesPerSecond = Long.parseLong(words[1]);
        yield "";
      }
      case "applied" -> rows.applied().index();
      case "source" -> installation().map(Installation::source).orElse("");
      case "total" -> installation().map(Installation::totalBytes).orElse(0L);
      case "received" -> installation().map(Installation::receivedBytes).orElse(0L);
      case "digest" -> SomeRows.digest(rows);
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  private Optional<Installation> installation() {
    return transfers.installations().stream().findFirst();
  }

  private boolean changeVoters(List<String> idsAndPorts) {
    var voters = new ArrayList<LogPeer>();
    for (var voter : idsAndPorts) {
      var parts = voter.split(":", -1);
      voters.add(new LogPeer(parts[0], "127.0.0.1", Integer.parseInt(parts[1])));
    }
    try {
      log.changeMembers(new LogMembers(voters, List.of())).toCompletableFuture().join();
      return true;
    } catch (CompletionException refused) {
      return false;
    }
  }

  /** Returns the bytes that it wrote while it led. */
  private long fill(long bytes) {
    long written = 0;
    while (written < bytes && write(FILL_ROWS)) {
      written += (long) FILL_ROWS * ROW_BYTES;
    }
    return written;
  }

  private void writeSteadily() {
    for (long due = System.nanoTime(); ; ) {
      long rate = bytesPerSecond;
      due =
          rate > 0 && write(2)
              ? due + 2L * ROW_BYTES * 1_000_000_000 / rate
              : System.nanoTime() + 50_000_000;
      LockSupport.parkNanos(due - System.nanoTime());
    }
  }

  private boolean write(int count) {
    try {
      var entry = SomeRows.changes(random, count, ROW_BYTES).encode();
      log.propose(log.leadership().term(), entry).toCompletableFuture().join();
      return true;
    } catch (CompletionException notLeading) {
      return false;
    }
  }
}
