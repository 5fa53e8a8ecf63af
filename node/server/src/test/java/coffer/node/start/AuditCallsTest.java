package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.audit.AuditLog;
import coffer.audit.AuditQuery;
import coffer.audit.AuditQuery.Attribute;
import coffer.audit.AuditQuery.AttributeKey;
import coffer.audit.AuditShelf;
import coffer.audit.AuditTrail;
import coffer.logfile.Rotation;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.Responders;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.level.Levels;
import coffer.worker.Workers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the search in the audit logs of two nodes. */
final class AuditCallsTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final List<Member> NODES = List.of(member("n0"), member("n1"));
  private static final List<String> ALL = List.of("9", "8", "7", "6", "5", "4", "3", "2", "1", "0");

  @TempDir private Path folder = Path.of("");
  private final List<Member> members = new ArrayList<>(NODES);
  private final Map<String, List<Responder>> handlers = new ConcurrentHashMap<>();
  private final ClusterLevel level = new ClusterLevel();
  private final Workers workers = new Workers();

  private static Member member(String id) {
    return new Member(id, "zone1-az1", "127.0.0.1", 9100, id, Member.State.ACTIVE, "");
  }

  /** Every other second is in this node's log. */
  private AuditShelf log(int node) throws Exception {
    var log = Files.createDirectory(folder.resolve("n" + node)).resolve("audit.log");
    var never = new Rotation(Long.MAX_VALUE, Duration.ZERO, 0);
    try (var opened = new AuditLog(log, new byte[32], never, () -> START)) {
      for (int i = node; i < 10; i += 2) {
        opened.record(
            Map.of(
                "eventID", String.valueOf(i),
                "eventTime", START.plusSeconds(i).toString(),
                "recipientAccountId", "1",
                "userIdentity", Map.of("type", "IAMUser", "userName", "alice"),
                "requestParameters", Map.of("text", "\"quoted\"\nü")));
      }
    }
    return AuditShelf.ofWriter(log.getParent(), "n" + node);
  }

  private record SeenFrom(Member self, List<Member> all) implements Members {}

  /** Calls that reach the handlers of other nodes without a network. */
  private record Direct(Map<String, List<Responder>> nodes) implements FakePeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      var handlers = nodes.get(to.nodeId());
      if (handlers == null) {
        return CompletableFuture.failedFuture(new IllegalStateException("down"));
      }
      return Responders.call(handlers, path, body);
    }
  }

  private static List<Responder> onlySearches(AuditShelf shelf) {
    return AuditCalls.responders(shelf).stream()
        .filter(responder -> responder.path() == PeerPath.SEARCH_AUDIT_LOG)
        .toList();
  }

  private NodeAuditLogs first(AuditShelf own) {
    var calls =
        new AuditCalls(new SeenFrom(NODES.getFirst(), members), new Direct(handlers), level);
    return new NodeAuditLogs("n0", own, List::of, Optional.of(calls), () -> START.plusSeconds(50));
  }

  private static List<String> find(NodeAuditLogs logs) {
    var alice = List.of(new Attribute(AttributeKey.Username, "alice"));
    var query = new AuditQuery(Set.of("1", ""), alice, 0, START.getEpochSecond() + 100, 4);
    var trail = new AuditTrail(logs::holders, "1");
    var ids = new ArrayList<String>();
    Optional<String> token = Optional.empty();
    do {
      var page =
          trail.lookUp(query, token, false, START.plusSeconds(50)).toCompletableFuture().join();
      page.events().forEach(event -> ids.add(event.name().isEmpty() ? event.id() : event.name()));
      token = page.token();
    } while (token.isPresent());
    return ids;
  }

  @Test
  void eventsOfANodeAreFoundUnlessItIsSilentAndAfterItsRemoval() throws Exception {
    try (var logs = first(log(0));
        var other = log(1)) {
      handlers.put("n1", AuditCalls.responders(other));
      assertEquals(ALL, find(logs));
      workers.once("copy", logs::copy).runNow(Duration.ofSeconds(30));
      handlers.clear();
      var failed = assertThrows(CompletionException.class, () -> find(logs));
      assertTrue(String.valueOf(failed.getMessage()).contains("node n1"));
      members.removeLast();
      assertEquals(
          Stream.concat(Stream.of("AuditRecordsMissing"), ALL.stream()).toList(), find(logs));
    }
  }

  @Test
  void startingNodeIsNotTakenForOneOfAnEarlierRelease() throws Exception {
    level.become(Levels.NONE.with("n1", FeatureLevel.OWN.number()));
    try (var logs = first(log(0));
        var other = log(1)) {
      handlers.put("n1", onlySearches(other));
      var failed = assertThrows(CompletionException.class, () -> find(logs));
      assertTrue(String.valueOf(failed.getMessage()).contains("node n1"));
    }
  }

  @Test
  void nodeOfAnEarlierReleaseIsSearched() throws Exception {
    try (var logs = first(log(0));
        var other = log(1)) {
      handlers.put("n1", onlySearches(other));
      workers.once("copy", logs::copy).runNow(Duration.ofSeconds(30));
      assertEquals(ALL, find(logs));
    }
  }
}
