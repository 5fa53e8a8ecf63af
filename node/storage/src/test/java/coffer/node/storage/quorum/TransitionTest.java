package coffer.node.storage.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.storage.quorum.PieceState.Status;
import coffer.node.storage.quorum.Quorum.Domain;
import coffer.node.storage.quorum.WriteEvent.CallFailed;
import coffer.node.storage.quorum.WriteEvent.Cancelled;
import coffer.node.storage.quorum.WriteEvent.Confirmed;
import coffer.node.storage.quorum.WriteEvent.Sent;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A model check: it visits every state that small writes can reach, by all orders of all events,
 * with and without load, and checks each step.
 */
final class TransitionTest {
  private static final Throwable SILENCE = new PeerException.Unanswered("");
  private static final Throwable FULL = PeerException.of(PeerRefusal.FULL, "");
  private static final Throwable NO_DRIVE = PeerException.of(PeerRefusal.UNAVAILABLE, "");
  private static final StoreException ABANDONED = new StoreException(Failure.UNAVAILABLE);
  private static final Backpressure IDLE = new Backpressure(false, _ -> false);
  private static final Backpressure LOADED = new Backpressure(true, _ -> true);

  /** Each name is a zone's letter and a digit. */
  private static List<Member> nodes(String names) {
    return Stream.of(names.split(" "))
        .filter(name -> !name.isEmpty())
        .map(
            name ->
                new Member(
                    "%032x".formatted(name.hashCode()),
                    name.substring(0, 1),
                    "h",
                    1,
                    "r",
                    Member.State.ACTIVE,
                    ""))
        .toList();
  }

  private static QuorumWrite write(
      int data, Domain domain, String targets, String spares, RestartPolicy restart) {
    var quorum = new Quorum(data, domain, 0, nodes(targets).size());
    return QuorumWrite.begin(nodes(targets), nodes(spares), quorum, restart);
  }

  @ParameterizedTest
  @CsvSource({
    "1, NODE,  a1 a2 a3,    '', ALWAYS,              3, Closing Durable Lost Salvaged Salvaging",
    "1, ZONE,  a1 b1 c1,    a2, ALWAYS,              2, Closing Durable Lost Salvaged Salvaging",
    "1, ZONE,  a1 b1 c1,    a2, NEVER,               2, Closing Durable",
    "1, DRIVE, a1 a1 a1,    '', ALWAYS,              2, Closing Durable Lost Salvaged Salvaging",
    "1, DRIVE, a1,          '', NEVER,               2, Durable",
    "2, ZONE,  a1 b1 c1,    '', ALWAYS,              3, Durable Lost Salvaged Salvaging",
    "2, NODE,  a1 a2 a3 a4, '', ALWAYS,              2, Closing Durable Lost Salvaged Salvaging",
    "2, DRIVE, a1 a1 a1 a1, '', WITHIN_FIRST_STRIPE, 2, Closing Durable Lost"
  })
  void everyReachableStepKeepsTheInvariants(
      int data,
      Domain domain,
      String targets,
      String spares,
      RestartPolicy restart,
      int stripes,
      String reached) {
    var expected = new TreeSet<>(List.of((reached + " Failed Starting Streaming").split(" ")));
    assertEquals(expected, explore(write(data, domain, targets, spares, restart), domain, stripes));
  }

  @Test
  void checkFindsAQuorumThatIsTooWeak() {
    var byNodes = write(1, Domain.NODE, "a1 a2 b1", "", RestartPolicy.NEVER);
    var found = assertThrows(AssertionError.class, () -> explore(byNodes, Domain.ZONE, 1));
    assertTrue(found.getMessage().startsWith("durable too early"), found::getMessage);
  }

  @ParameterizedTest
  @CsvSource({"1, false, 4", "1, true, 0", "2, false, 2", "2, true, 1"})
  void pieceIsAwaitedWhenItIsTooFarBehindAndDroppedWhenOverdue(int data, boolean loaded, int lag) {
    var load = loaded ? LOADED : IDLE;
    var write = write(data, Domain.NODE, "a1 a2 a3 a4", "", RestartPolicy.ALWAYS);
    var effects = new ArrayList<WriteEffect>();
    write = write.on(new Sent(9, false), load).next();
    for (int piece = 0; piece < 3; piece++) {
      var step = write.on(new Confirmed(piece, 9, false), load);
      effects.addAll(step.effects());
      write = step.next();
    }
    assertEquals(lag, write.settled());
    assertTrue(effects.contains(new WriteEffect.Await(3, false)), effects::toString);
    var overdue = write.on(new WriteEvent.Overdue(3), load);
    assertEquals(List.of(new WriteEffect.Delete(3)), overdue.effects());
    assertEquals(9, overdue.next().settled());
  }

  /** Returns the names of the states that it has met. */
  private static Set<String> explore(QuorumWrite start, Domain promised, int stripes) {
    var names = new TreeSet<String>();
    var seen = new HashSet<List<Object>>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      var write = open.remove();
      names.add(write.state().getClass().getSimpleName());
      for (var event : possible(write, stripes)) {
        for (var load : List.of(IDLE, LOADED)) {
          var step = write.on(event, load);
          var next = step.next();
          var broken = brokenInvariant(write, event, next, step.effects(), promised);
          assertNull(broken, () -> broken + ": " + write + " on " + event);
          if (seen.add(essence(next))) {
            open.add(next);
          }
        }
      }
    }
    return names;
  }

  /** What later steps depend on. Nothing of a dropped piece does, but for the text of an error. */
  private static List<Object> essence(QuorumWrite write) {
    var state = write.state();
    var kind = state instanceof WriteState.Broken ? state.getClass() : state;
    var pieces =
        write.pieces().stream().map(one -> one.isLive() ? one.status() + "" + one.cells() : "");
    return List.of(
        kind, pieces.toList(), write.quorum(), write.replaceable(), write.sent(), write.settled());
  }

  private static List<WriteEvent> possible(QuorumWrite write, int stripes) {
    var events = new ArrayList<WriteEvent>();
    var sent = write.sent();
    if (!sent.ended()) {
      events.add(new Sent(sent.stripes(), true));
      if (sent.stripes() < stripes) {
        events.add(new Sent(sent.stripes() + 1, false));
        events.add(new Sent(sent.stripes() + 1, true));
      }
    }
    events.addAll(
        List.of(
            new WriteEvent.Paused(),
            new WriteEvent.FirstStripeOverdue(),
            new Cancelled(ABANDONED)));
    write.nodes().stream()
        .distinct()
        .forEach(node -> events.add(new WriteEvent.Unreachable(Set.of(node))));
    for (int at = 0; at < write.pieces().size(); at++) {
      var piece = write.pieces().get(at);
      events.add(new WriteEvent.Overdue(at));
      if (!piece.isFlushed() && piece.cells() < sent.stripes()) {
        answers(events, at, piece.cells() + 1, false);
      }
      if (!piece.isFlushed() && sent.ended() && piece.cells() + 1 >= sent.stripes()) {
        answers(events, at, sent.stripes(), true);
      }
    }
    return events;
  }

  private static void answers(List<WriteEvent> events, int piece, int cells, boolean last) {
    events.add(new Confirmed(piece, cells, last));
    for (var cause : List.of(SILENCE, FULL, NO_DRIVE)) {
      events.add(new CallFailed(piece, cause, last));
    }
  }

  private static String brokenInvariant(
      QuorumWrite before,
      WriteEvent event,
      QuorumWrite next,
      List<WriteEffect> effects,
      Domain promised) {
    var state = next.state();
    int data = next.quorum().data();
    boolean givenUp = state instanceof WriteState.Failed || state instanceof WriteState.Lost;
    var deleted =
        effects.stream()
            .flatMap(one -> one instanceof WriteEffect.Delete(int at) ? Stream.of(at) : Stream.of())
            .filter(at -> at < before.pieces().size())
            .toList();
    if (state instanceof WriteState.Durable && !survives(next, promised)) {
      return "durable too early";
    }
    if (before.state() instanceof WriteState.Durable
        && !(state instanceof WriteState.Durable || event instanceof Cancelled)) {
      return "no longer durable";
    }
    if (before.state() instanceof WriteState.Broken && !(state instanceof WriteState.Broken)) {
      return "open again";
    }
    if (!givenUp && deleted.stream().anyMatch(at -> before.pieces().get(at).isFlushed())) {
      return "a flushed piece is deleted";
    }
    if (deleted.stream().anyMatch(at -> next.pieces().get(at).isLive())) {
      return "a deleted piece still counts";
    }
    if (givenUp
        && state.getClass() != before.state().getClass()
        && Set.copyOf(deleted).size() < before.pieces().size()) {
      return "a piece is left behind";
    }
    if (state instanceof WriteState.Lost && next.settled() > 0) {
      return "settled chunks are lost";
    }
    if (next.settled() > before.settled()
        && next.pieces().stream()
                .filter(piece -> piece.isLive() && piece.cells() >= next.settled())
                .count()
            < data) {
      return "a settled stripe cannot be read";
    }
    if (state instanceof WriteState.Salvaged && next.holders().size() < data) {
      return "the remains cannot be read";
    }
    if (state instanceof WriteState.Closing
        ? next.pieces().stream().noneMatch(piece -> piece.status() == Status.AWAITED)
        : (state instanceof WriteState.Open || state instanceof WriteState.Salvaging)
            && !next.hasUnfinishedPieces()) {
      return "it waits for nothing";
    }
    return null;
  }

  /** Takes away each domain in turn. A single node with one drive has none to lose. */
  private static boolean survives(QuorumWrite write, Domain promised) {
    var holders = write.holders();
    int data = write.quorum().data();
    if (promised == Domain.DRIVE) {
      long drives =
          write.pieces().stream()
              .filter(piece -> !piece.failure().equals(Optional.of(NO_DRIVE)) || piece.cells() > 0)
              .count();
      return holders.size() >= (drives > 1 ? data + 1 : data);
    }
    Function<Member, String> domain = promised == Domain.ZONE ? Member::zone : Member::nodeId;
    return !holders.isEmpty()
        && holders.stream()
            .map(domain)
            .allMatch(
                lost ->
                    holders.stream().filter(left -> !domain.apply(left).equals(lost)).count()
                        >= data);
  }
}
