package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.server.socket.SendWindow;
import coffer.http.wire.Connection;
import coffer.policy.Principal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of open connections, which closes the least useful ones when the server approaches
 * its limit.
 *
 * <p>A connection is unauthenticated until a request with a valid signature arrives on it.
 * Unauthenticated connections are closed after 20 seconds of silence. When the server is crowded,
 * those without a request in progress may take up a quarter of the limit; beyond that, the oldest
 * are closed. Anonymous requests are served on at most three quarters of the limit. Authenticated
 * connections are closed only when idle, longest idle first, as clients expect of HTTP servers. If
 * all are busy, a sixteenth of the limit is reserved for health checks and metrics, which need no
 * admission, and other requests fail with SlowDown. But an account with few connections gets one at
 * the expense of the account with the most, see {@link ConnectionLoans}.
 *
 * <p>Admitting a request costs one look-up. All connections are checked every 100 ms while the
 * server is crowded, every two seconds while there are unauthenticated connections, and otherwise
 * not at all. Thread-safe.
 */
final class ConnectionRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionRegistry.class);

  /** The same as the time limit for receiving a request head. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

  /** New connections may be about to send: clients open hundreds of connections at once. */
  private static final Duration GRACE = Duration.ofMillis(250);

  /** Authenticated clients that have been idle for less may be about to send the next request. */
  private static final Duration IDLE_MIN = Duration.ofSeconds(5);

  /** A refused connection has not waited, and the next costs as much as many small requests. */
  private static final int RETRY_SECONDS_MIN = 8;

  private static final int CROWDED_CHECK_MS = 100;
  private static final int REGULAR_CHECK_MS = 2_000;

  private final int connectionsMax;
  private final ConnectionLoans loans;
  private final LongSupplier nanoTime;
  private final BooleanSupplier busy;
  private final Executor soon;
  private final Executor later;
  private final Map<InetSocketAddress, TrackedConnection> connections = new ConcurrentHashMap<>();
  private final AtomicBoolean checksSoon = new AtomicBoolean();
  private final AtomicBoolean checksLater = new AtomicBoolean();

  /** The operations on a connection. Called from any thread. */
  interface Peer {
    /** Closes the connection immediately. */
    void abort();

    /** As {@link #abort}, even if the client has closed its side and only downloads. */
    default void reset(String reason) {
      abort();
    }

    /** Closes the connection after pending output has been written. */
    void close();

    /** Whether a request is held back until its short body is complete. */
    default boolean holdsRequest() {
      return false;
    }

    /** Passes on a request that is held back. */
    default void flush() {}
  }

  /**
   * @param connectionsMax maximum number of connections
   */
  ConnectionRegistry(int connectionsMax) {
    this(
        connectionsMax,
        System::nanoTime,
        ProcessLoad.ofThisProcess()::isBusy,
        CompletableFuture.delayedExecutor(CROWDED_CHECK_MS, TimeUnit.MILLISECONDS),
        CompletableFuture.delayedExecutor(REGULAR_CHECK_MS, TimeUnit.MILLISECONDS));
  }

  /**
   * @param busy whether this process is at work, rather than waiting for its clients
   * @param soon runs tasks after a short delay
   * @param later runs tasks after some seconds
   */
  ConnectionRegistry(
      int connectionsMax,
      LongSupplier nanoTime,
      BooleanSupplier busy,
      Executor soon,
      Executor later) {
    this.busy = busy;
    this.connectionsMax = connectionsMax;
    this.loans = new ConnectionLoans(reserved() / 2);
    this.nanoTime = nanoTime;
    this.soon = soon;
    this.later = later;
  }

  /** An open connection. */
  final class TrackedConnection implements Connection {
    private final InetSocketAddress client;
    private final Peer peer;
    private final String address;
    private volatile long since = nanoTime.getAsLong();
    private volatile long idleSince = since;
    private volatile boolean authenticated;

    /** The account of the last signed request; all anonymous callers count as one. */
    private volatile String account = Principal.ANONYMOUS.account();

    private volatile boolean active;
    private volatile boolean reading;
    private volatile boolean lost;
    private volatile boolean refused;
    private volatile boolean reprieved;
    private volatile long queuedNanos;
    private volatile @Nullable SendWindow window;
    private final AtomicInteger responsesUnsent = new AtomicInteger();

    private TrackedConnection(InetSocketAddress client, Peer peer, long queuedNanos) {
      this.queuedNanos = queuedNanos;
      this.client = client;
      this.peer = peer;
      this.address = client.getAddress().getHostAddress();
    }

    @Override
    public void admit(Principal caller) {
      boolean signed = isSigned(caller);
      if (!authenticated) {
        if (!findsPlace(caller)) {
          refused = true;
          throw new S3Exception(
              S3Error.SlowDown,
              S3Error.SlowDown.message()
                  + " This node is overloaded: too many connections are in use.",
              Map.of(
                  "Retry-After",
                  Integer.toString(
                      RETRY_SECONDS_MIN + ThreadLocalRandom.current().nextInt(RETRY_SECONDS_MIN))));
        }
        authenticated = signed;
      }
      if (authenticated == signed && !account.equals(caller.account())) {
        account = caller.account();
      }
      active = true;
    }

    @Override
    public boolean isClosed() {
      return lost;
    }

    @Override
    public long queuedNanos() {
      return queuedNanos;
    }

    void sendsThrough(SendWindow ofSocket) {
      window = ofSocket;
    }

    @Override
    public int sendWindow(boolean bySpeed) {
      var known = window;
      return known == null ? Integer.MAX_VALUE : known.bytes(bySpeed);
    }

    @Override
    public void whenSent(ByteString piece, Runnable receipt) {
      var known = window;
      if (known != null) {
        known.receipts().whenSent(piece, receipt);
      }
    }

    /**
     * This connection as a request sees it that a proxy has passed on. The next one may be another
     * client's, so an anonymous request does not inherit the standing of a signed one.
     */
    Connection by(Route route) {
      return new Connection() {
        @Override
        public void admit(Principal caller) {
          if (!isSigned(caller)) {
            authenticated = false;
          }
          TrackedConnection.this.admit(caller);
        }

        @Override
        public boolean isClosed() {
          return lost;
        }

        @Override
        public long queuedNanos() {
          return queuedNanos;
        }

        @Override
        public int sendWindow(boolean bySpeed) {
          return TrackedConnection.this.sendWindow(bySpeed);
        }

        @Override
        public void whenSent(ByteString piece, Runnable receipt) {
          TrackedConnection.this.whenSent(piece, receipt);
        }

        @Override
        public Route route() {
          return route;
        }
      };
    }

    /** Called when an operation begins to read the body of its request. */
    void bodyOpened() {
      reading = true;
    }

    /** Whether a body is being read, and a request with a valid signature has arrived. */
    boolean readsSignedBody() {
      return authenticated && reading;
    }

    /** Whether a request found no place; the connection should end with its response. */
    boolean isRefused() {
      return refused;
    }

    /** Whether the connection should end with the response that is ready. Ask once for each. */
    boolean endsWithResponse() {
      return refused || (active && loans.takesBack(account));
    }

    /** The peer's IP address. */
    String address() {
      return address;
    }

    /** Called when the client has sent data. */
    void dataReceived() {
      idleSince = nanoTime.getAsLong();
    }

    /** Keeps the connection in use until the response to an admitted request has been sent. */
    void keepUntil(CompletionStage<?> sent) {
      if (active) {
        responsesUnsent.incrementAndGet();
        if (lost) {
          connections.putIfAbsent(client, this);
        }
        sent.thenRun(
            () -> {
              idleSince = nanoTime.getAsLong();
              responsesUnsent.decrementAndGet();
              removeIfOver();
            });
      }
    }

    private boolean isInUse() {
      return active || responsesUnsent.get() > 0;
    }

    private boolean holdsPlace() {
      return authenticated || isInUse();
    }

    /** Called when the response to the last request is ready to be sent. */
    void requestCompleted() {
      idleSince = nanoTime.getAsLong();
      active = false;
      reading = false;
      queuedNanos = 0;
    }

    /**
     * Passes on a request that is held back, whose signature nobody has seen, and restarts the
     * connection's time. An unauthenticated connection gets this once.
     *
     * @return whether the connection should stay open
     */
    private boolean reprieve(long now) {
      if ((reprieved && !authenticated) || !peer.holdsRequest()) {
        return false;
      }
      reprieved = true;
      since = now;
      idleSince = now;
      peer.flush();
      return true;
    }

    /** Closes the connection immediately. */
    void abort() {
      peer.abort();
    }

    void reset(String reason) {
      peer.reset(reason);
    }

    /** Called when the connection has been closed. */
    void closed() {
      lost = true;
      removeIfOver();
    }

    /** A client that has closed only its own side still occupies a place while it downloads. */
    private void removeIfOver() {
      if (lost && responsesUnsent.get() == 0) {
        connections.remove(client, this);
      }
    }
  }

  /** Registers a connection until it is {@linkplain TrackedConnection#closed closed}. */
  TrackedConnection register(InetSocketAddress client, Peer peer, long queuedNanos) {
    var connection = new TrackedConnection(client, peer, queuedNanos);
    connections.put(client, connection);
    scheduleCheck();
    return connection;
  }

  /**
   * Returns the connection of a request. For one that is already being closed, the result is not
   * registered.
   */
  TrackedConnection of(HttpRequest request) {
    var client =
        request
            .getAttribute(AttributeKeys.remoteAddress)
            .flatMap(
                remote ->
                    remote.getAddress().map(ip -> new InetSocketAddress(ip, remote.getPort())))
            .orElse(UNKNOWN_CLIENT);
    var connection = connections.get(client);
    return connection == null ? new TrackedConnection(client, NO_PEER, 0) : connection;
  }

  private static final InetSocketAddress UNKNOWN_CLIENT = new InetSocketAddress(0);

  private static final Peer NO_PEER =
      new Peer() {
        @Override
        public void abort() {}

        @Override
        public void close() {}
      };

  private static boolean isSigned(Principal caller) {
    return caller.type() != Principal.Type.ANONYMOUS;
  }

  /** Iterates over the connections only if there are enough to reach a limit. */
  private boolean findsPlace(Principal caller) {
    boolean signed = isSigned(caller);
    int anonymousMax = connectionsMax * 3 / 4;
    if (connections.size() < (signed ? places() : anonymousMax)) {
      return true;
    }
    int holders = 0;
    int anonymous = 0;
    for (var connection : connections.values()) {
      if (connection.holdsPlace()) {
        holders++;
        anonymous += connection.authenticated ? 0 : 1;
      }
    }
    return (signed || anonymous < anonymousMax)
        && (holders < places() || borrows(caller, holders - places()));
  }

  private boolean borrows(Principal caller, int excess) {
    var held = holdersByAccount();
    int own = held.getOrDefault(caller.account(), List.of()).size();
    int largest = held.values().stream().mapToInt(List::size).max().orElse(0);
    return loans.lend(isSigned(caller), own, largest, excess, nanoTime.getAsLong());
  }

  private Map<String, List<TrackedConnection>> holdersByAccount() {
    return connections.values().stream()
        .filter(TrackedConnection::holdsPlace)
        .collect(Collectors.groupingBy(connection -> connection.account));
  }

  /** The number of reserved places that admitted connections hold; negative if others are free. */
  private int excess() {
    return (int) connections.values().stream().filter(TrackedConnection::holdsPlace).count()
        - places();
  }

  /** The number of connections that are not reserved. */
  private int places() {
    return connectionsMax - reserved();
  }

  /**
   * Whether at least {@code count} connections match. Iterates over them only if there are that
   * many.
   */
  private boolean atLeast(int count, Predicate<TrackedConnection> counted) {
    return connections.size() >= count
        && connections.values().stream().filter(counted).count() >= count;
  }

  /** The number of connections reserved for health checks and metrics. */
  private int reserved() {
    return connectionsMax / 16;
  }

  private boolean crowded() {
    return connections.size() > connectionsMax - 2 * reserved();
  }

  private void scheduleCheck() {
    boolean crowded = crowded();
    var scheduled = crowded ? checksSoon : checksLater;
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      (crowded ? soon : later)
          .execute(
              () -> {
                scheduled.set(false);
                closeExcess();
                collectLoans();
                if (crowded() || atLeast(1, connection -> !connection.authenticated)) {
                  scheduleCheck();
                }
              });
    }
  }

  private synchronized void closeExcess() {
    long now = nanoTime.getAsLong();
    var unauthenticated = new ArrayList<TrackedConnection>();
    var idle = new ArrayList<TrackedConnection>();
    // On a busy node they may wait for us, and closing one would only repeat its TLS handshake.
    boolean behind = crowded() && busy.getAsBoolean();
    long idleNanos = (behind ? SILENCE_MAX : IDLE_MIN).toNanos();
    for (var connection : connections.values()) {
      if (!connection.authenticated && !connection.isInUse()) {
        unauthenticated.add(connection);
      } else if (!connection.isInUse() && now - connection.idleSince >= idleNanos) {
        idle.add(connection);
      }
    }
    closeUnauthenticated(unauthenticated, behind ? SILENCE_MAX : GRACE, now);
    idle.sort(Comparator.comparingLong(connection -> connection.idleSince - now));
    for (var connection : idle) {
      if (!crowded()) {
        return;
      }
      if (!connection.reprieve(now)) {
        connections.remove(connection.client, connection);
        connection.peer.close();
      }
    }
  }

  private void closeUnauthenticated(
      List<TrackedConnection> unauthenticated, Duration grace, long now) {
    int others = connections.size() - unauthenticated.size();
    int quota = Math.clamp(connectionsMax - 2L * reserved() - others, 0, connectionsMax / 4);
    int excess = crowded() ? unauthenticated.size() - quota : 0;
    unauthenticated.sort(Comparator.comparingLong(connection -> connection.since - now));
    for (var connection : unauthenticated) {
      boolean isExcess = excess > 0 && now - connection.since >= grace.toNanos();
      if (isExcess || now - connection.idleSince >= SILENCE_MAX.toNanos()) {
        excess--;
        if (!connection.reprieve(now)) {
          // No longer counted, although closing takes a moment.
          connections.remove(connection.client, connection);
          connection.peer.abort();
        }
      }
    }
  }

  /** Takes the places that were lent from the account with the most connections. */
  private synchronized void collectLoans() {
    long now = nanoTime.getAsLong();
    var debt = loans.review(excess(), now);
    if (debt.owed() == 0) {
      loans.endRecall();
      return;
    }
    holdersByAccount().entrySet().stream()
        .max(Comparator.comparingInt(account -> account.getValue().size()))
        .ifPresent(largest -> collect(debt, largest.getKey(), largest.getValue(), now));
  }

  private void collect(
      ConnectionLoans.Debt debt, String account, List<TrackedConnection> held, long now) {
    // The rest is left to the next check, by which another account may be the largest.
    int wanted = Math.min(debt.owed(), held.size() / 2);
    int taken = 0;
    for (var connection : held) {
      boolean idle = !connection.isInUse() && now - connection.idleSince >= GRACE.toNanos();
      if (taken < wanted && idle && !connection.reprieve(now)) {
        connections.remove(connection.client, connection);
        connection.peer.close();
        taken++;
      }
    }
    // The newest connections have the least work to lose.
    var cut =
        held.stream()
            .filter(TrackedConnection::isInUse)
            .sorted(Comparator.comparingLong(connection -> now - connection.since))
            .limit(Math.max(0, Math.min(debt.overdue(), wanted) - taken))
            .toList();
    for (var connection : cut) {
      connections.remove(connection.client, connection);
      connection.peer.reset("another account needs the connection");
    }
    if (!cut.isEmpty()) {
      LOG.warn(
          "all connections are in use; cut off {} of the {} of account {} to serve other accounts",
          cut.size(),
          held.size(),
          account);
    }
    loans.recall(account, wanted - taken - cut.size());
  }

  /** Shows Pekko HTTP all requests that have begun. A shutdown waits only for those it knows. */
  void flush() {
    connections.values().forEach(connection -> connection.peer.flush());
  }

  /** The number of open connections, without those being closed. */
  int size() {
    return connections.size();
  }
}
