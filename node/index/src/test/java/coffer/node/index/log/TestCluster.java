package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.fixture.FreePorts;
import coffer.kms.rootkey.RootKey;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.TlsIdentity;
import coffer.node.runtime.DiskAccess;
import coffer.worker.Workers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/** A cluster of log servers in this process, each with one group, on free ports of 127.0.0.1. */
public final class TestCluster implements AutoCloseable {
  static final String GROUP = "g";

  /** Long enough for two slow cores; never reached without a failure. */
  private static final long PATIENCE_MS = 20_000;

  private final Path folder;
  private final ClusterAuthority authority;
  private final Consumer<RaftProperties> settings;
  private final List<Member> members = new ArrayList<>();

  /** The number of term requests from leaders to voters. */
  final AtomicInteger termsAsked = new AtomicInteger();

  /** Checks the messages of the members that are started from now on. */
  LogGate gate = LogGate.OPEN;

  TestCluster(Path folder, Consumer<RaftProperties> settings) {
    this.folder = folder;
    this.settings = settings;
    authority = authority("ca");
  }

  TestCluster(Path folder) {
    this(folder, properties -> {});
  }

  /** A replica of the group "g" that no leader knows of, and its settings. */
  public record Newcomer(ReplicatedLogs logs, LogGroup group, RaftTransport transport) {}

  public static Newcomer newcomer(Path folder) {
    var cluster = new TestCluster(folder);
    var group = new LogGroup(new Notebook(), false, cluster::snapshot, cluster::term);
    var transport = transport(cluster.authority, "new", freePort());
    var logs =
        RatisServer.start(
            folder.resolve("new"),
            Map.of(GROUP, group),
            transport,
            DiskAccess.DIRECT,
            new Workers(),
            _ -> {});
    return new Newcomer(logs, group, transport);
  }

  /** Uses short logs: a snapshot after 50 entries, and a purge of all earlier files. */
  static void shortLogs(RaftProperties properties) {
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 50);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 0);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("8KB"));
  }

  ClusterAuthority authority(String name) {
    return ClusterAuthority.open(
        folder.resolve(name), RootKey.copyOf(new byte[RootKey.BYTES]), Clock.systemUTC());
  }

  /** A node of the cluster. */
  final class Member {
    final String name;
    final Path directory;
    final int port;
    Notebook notebook = new Notebook();
    private final boolean founder;
    private final RaftTransport transport;
    private volatile @Nullable ReplicatedLogs server;

    Member(String name, boolean founder, ClusterAuthority authority) {
      this.name = name;
      this.founder = founder;
      directory = folder.resolve(name);
      port = freePort();
      transport = transport(authority, name, port);
    }

    Member start() {
      return start(transport);
    }

    Member start(RaftTransport over) {
      server =
          RatisServer.start(
              directory,
              Map.of(
                  GROUP,
                  new LogGroup(
                      notebook,
                      founder,
                      TestCluster.this::snapshot,
                      TestCluster.this::term,
                      CatchUp.NONE,
                      gate)),
              over,
              DiskAccess.DIRECT,
              new Workers(),
              settings);
      return this;
    }

    /** Starts a standalone node. */
    Member startAlone() {
      server = StandaloneLogs.open(directory, Map.of(GROUP, notebook), DiskAccess.DIRECT);
      return this;
    }

    void stop() {
      var running = server;
      server = null;
      if (running != null) {
        running.close();
      }
    }

    /** Deletes the data, like a node with a damaged log. */
    void forget() {
      try {
        RatisServer.forget(directory);
        notebook = new Notebook();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean runs() {
      return server != null;
    }

    ReplicatedLog log() {
      var running = server;
      if (running == null) {
        throw new IllegalStateException(name + " does not run");
      }
      return running.replicatedLog(GROUP);
    }

    LogDisk disk() throws IOException, ReflectiveOperationException {
      return LogDisk.under(Objects.requireNonNull(server));
    }

    LogPeer peer() {
      return new LogPeer(id(), "127.0.0.1", port);
    }

    String id() {
      try {
        return RatisServer.peerId(directory);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean leads() {
      return runs() && log().leadership().leader();
    }

    LogPosition propose(String text) {
      return TestCluster.join(proposed(text));
    }

    CompletionStage<LogPosition> proposed(String text) {
      return log().propose(log().leadership().term(), text.getBytes(StandardCharsets.UTF_8));
    }
  }

  Member founder(String name) {
    return add(new Member(name, true, authority));
  }

  Member joining(String name) {
    return add(new Member(name, false, authority));
  }

  Member stranger(String name, ClusterAuthority other) {
    return add(new Member(name, false, other));
  }

  private Member add(Member member) {
    members.add(member);
    return member;
  }

  /** Forms a group of voters with one leader. */
  List<Member> formed(String... names) {
    var first = founder(names[0]).start();
    var voters = new ArrayList<>(List.of(first));
    for (var name : Arrays.asList(names).subList(1, names.length)) {
      voters.add(joining(name).start());
    }
    change(first, voters, List.of());
    return voters;
  }

  static void change(Member leader, List<Member> voters, List<Member> listeners) {
    join(
        leader
            .log()
            .changeMembers(
                new LogMembers(
                    voters.stream().map(Member::peer).toList(),
                    listeners.stream().map(Member::peer).toList())));
  }

  /**
   * Retries a change with the current leader until it succeeds, because the leadership may move.
   */
  Member changed(List<Member> voters, List<Member> listeners) {
    var deadline = System.nanoTime() + PATIENCE_MS * 1_000_000;
    while (true) {
      var leader = awaitLeader();
      try {
        change(leader, voters, listeners);
        return leader;
      } catch (ProposalException moved) {
        if (System.nanoTime() - deadline > 0) {
          throw moved;
        }
      }
    }
  }

  Member awaitLeader() {
    await("a leader", () -> members.stream().anyMatch(Member::leads));
    return members.stream().filter(Member::leads).findFirst().orElseThrow();
  }

  static void awaitTexts(List<String> expected, Member... members) {
    for (var member : members) {
      try {
        await("", () -> member.notebook.texts().equals(expected));
      } catch (AssertionError late) {
        assertEquals(expected, member.notebook.texts(), member.name);
      }
    }
  }

  public static void await(String what, BooleanSupplier condition) {
    var deadline = System.nanoTime() + PATIENCE_MS * 1_000_000;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("not in time: " + what);
      }
      try {
        Thread.sleep(5);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  static <R> R join(CompletionStage<R> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProposalException known ? known : e;
    }
  }

  private CompletionStage<Long> term(String group, String voter) {
    assertEquals(GROUP, group);
    termsAsked.incrementAndGet();
    var term =
        members.stream()
            .filter(member -> member.runs() && member.id().equals(voter))
            .flatMap(member -> member.log().voterTerm().stream())
            .findFirst();
    return term.isPresent()
        ? CompletableFuture.completedStage(term.get().term())
        : CompletableFuture.failedStage(new IOException("no such voter"));
  }

  private InputStream snapshot(String group, String leader) throws IOException {
    assertEquals(GROUP, group);
    for (var member : members) {
      if (member.runs() && member.id().equals(leader)) {
        var bytes = new ByteArrayOutputStream();
        member.notebook.writeSnapshot(bytes);
        return new ByteArrayInputStream(bytes.toByteArray());
      }
    }
    throw new IOException("no such leader");
  }

  @Override
  public void close() {
    stop(members);
  }

  /** Stops all nodes simultaneously. */
  static void stop(List<Member> members) {
    members.parallelStream().forEach(Member::stop);
  }

  private static int freePort() {
    try {
      return FreePorts.one();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RaftTransport transport(ClusterAuthority authority, String name, int port) {
    var identity = authority.node(new NodeName("c1", "z1", name), List.of("127.0.0.1"));
    return transport(identity, authority.certificate(), port);
  }

  private static RaftTransport transport(
      TlsIdentity identity, X509Certificate authority, int port) {
    try {
      char[] password = {};
      var keys = KeyManagerFactory.getInstance("PKIX");
      var own = KeyStore.getInstance("PKCS12");
      own.load(null, null);
      own.setKeyEntry(
          "node", identity.key(), password, identity.chain().toArray(Certificate[]::new));
      keys.init(own, password);
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setCertificateEntry("authority", authority);
      var trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      var tls = SSLContext.getInstance("TLS");
      tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return new RaftTransport(new InetSocketAddress("127.0.0.1", port), tls);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
