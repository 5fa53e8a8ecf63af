package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.audit.AuditEvent;
import coffer.audit.AuditHistory;
import coffer.audit.AuditLog;
import coffer.audit.AuditQuery;
import coffer.audit.AuditQuery.Attribute;
import coffer.audit.AuditQuery.AttributeKey;
import coffer.audit.AuditTrail;
import coffer.logfile.Rotation;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeName;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the search in the audit logs of two nodes. */
final class AuditCallsTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final List<Member> NODES = List.of(member("n0"), member("n1"));

  @TempDir private Path folder = Path.of("");

  private static Member member(String id) {
    return new Member(id, "zone1-az1", "127.0.0.1", 9100, id, Member.State.ACTIVE, "");
  }

  /** Every other second is in this node's log. */
  private AuditHistory log(int node) throws Exception {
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
    return new AuditHistory(log);
  }

  private record SeenFrom(Member self) implements Members {
    @Override
    public List<Member> all() {
      return NODES;
    }
  }

  /** Calls that reach the handlers of other nodes without a network. */
  private record Direct(Map<String, PeerHandler> handlers) implements FakePeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      var handler = handlers.get(to.nodeId());
      if (handler == null) {
        return CompletableFuture.failedFuture(new IllegalStateException("down"));
      }
      var call = new PeerHandler.Call(new NodeName("c", "zone1-az1", "n0"), "", body);
      return handler.handle(call).thenApply(answer -> ((Answer.Whole) answer).body());
    }
  }

  private static List<String> find(AuditCalls calls) {
    var alice = List.of(new Attribute(AttributeKey.Username, "alice"));
    var query = new AuditQuery(Set.of("1", ""), alice, 0, START.getEpochSecond() + 100, 4);
    var trail = new AuditTrail(calls::logs, "1");
    var ids = new ArrayList<String>();
    Optional<String> token = Optional.empty();
    do {
      var page = trail.lookUp(query, token).toCompletableFuture().join();
      page.events().stream().map(AuditEvent::id).forEach(ids::add);
      token = page.token();
    } while (token.isPresent());
    return ids;
  }

  @Test
  void eachNodeFindsTheEventsOfAll() throws Exception {
    var handlers = new ConcurrentHashMap<String, PeerHandler>();
    var peers = new Direct(handlers);
    try (var own = log(0);
        var other = log(1)) {
      var calls = new AuditCalls(own, new SeenFrom(NODES.getFirst()), peers);
      assertEquals(List.of("8", "6", "4", "2", "0"), find(calls));
      handlers.put("n1", new AuditCalls(other, new SeenFrom(NODES.getLast()), peers));
      assertEquals(List.of("9", "8", "7", "6", "5", "4", "3", "2", "1", "0"), find(calls));
    }
  }
}
