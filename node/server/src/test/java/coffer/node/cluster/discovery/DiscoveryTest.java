package coffer.node.cluster.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.ClusterSettings;
import coffer.node.config.StartException;
import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerNode;
import coffer.node.peer.Roster;
import coffer.node.peer.tls.ClusterAuthority;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without an index, which greet each other over mutual TLS. */
@Timeout(60)
final class DiscoveryTest {
  private final List<PeerNode> opened = new ArrayList<>();
  private ClusterAuthority authority;

  private record Started(AddressBook book, Discovery discovery) {
    boolean givesWay() {
      var restarted = new AtomicBoolean();
      discovery.check(() -> restarted.set(true));
      return restarted.get();
    }
  }

  @BeforeEach
  void open(@TempDir Path folder) {
    authority = PeerNode.authority(folder);
  }

  @AfterEach
  void close() {
    opened.forEach(PeerNode::close);
  }

  private PeerNode node(String name) {
    opened.add(new PeerNode(authority, name.repeat(32)));
    return opened.getLast();
  }

  private static List<Member> at(PeerNode... nodes) {
    return Stream.of(nodes).map(PeerNode::member).toList();
  }

  private static Started start(PeerNode node, List<Member> known, PeerNode... join) {
    var self = node.member();
    var book = new AddressBook(known);
    var former = book.byId(self.nodeId()).filter(place -> !place.sharesAddress(self));
    book.found(self);
    var greetings = new Greetings(self, book, node.calls(), PeerNetwork.SOCKETS, node.tls());
    node.server().serve(greetings.responder());
    var contact =
        at(join).stream()
            .findFirst()
            .map(
                other ->
                    new ClusterSettings.Join(
                        other.host(), other.port(), PeerNode.CLUSTER, Optional.empty()));
    var discovery = new Discovery(greetings, book, contact);
    discovery.enter(former);
    return new Started(book, discovery);
  }

  @Test
  void cloneIsRefusedAlsoBesideAStartingNodeAndAMovedNodeIsFound() {
    var one = node("a");
    var original = node("b");
    var known = at(one, original);
    var witness = start(one, known);
    var copy = node("b");
    assertThrows(StartException.class, () -> start(copy, known));
    start(original, known);
    assertThrows(StartException.class, () -> start(copy, known));
    assertThrows(StartException.class, () -> start(copy, at(one, copy)));
    assertEquals(known, witness.book.members());

    original.close();
    assertTrue(start(copy, known).discovery.isAccepted());
    assertEquals(at(one, copy), witness.book.members());
  }

  @Test
  void refusalOfAStartingNodeDoesNotAcceptANode() {
    var starting = node("a");
    var other = node("b");
    var known = at(starting, other);
    var discovery = start(other, known).discovery;
    assertFalse(discovery.isAccepted());
    start(starting, known);
    discovery.check(() -> {});
    assertTrue(discovery.isAccepted());
  }

  @Test
  void cloneThatStartedAloneGivesWay() {
    var one = node("a");
    var two = node("b");
    var witness = start(one, at(one, two));
    var original = start(two, at(one, two));
    var copy = node("b");
    var clone = start(copy, at(copy));
    assertFalse(clone.discovery.isAccepted());
    clone.book.list(at(one, copy));
    assertTrue(clone.givesWay());
    assertFalse(clone.discovery.isAccepted());
    assertFalse(original.givesWay());
    assertEquals(at(one, two), witness.book.members());
  }

  @Test
  void nodesThatSwappedAddressesMeetThroughOneThatStartsLast() {
    var one = node("a");
    var two = node("b");
    var three = node("c");
    var now = at(one, two, three);
    var before =
        List.of(
            one.member().movedTo(two.member()),
            two.member().movedTo(three.member()),
            three.member().movedTo(one.member()));
    var all =
        List.of(start(one, before, three), start(two, before, three), start(three, before, three));
    all.forEach(each -> assertFalse(each.givesWay()));
    all.forEach(each -> assertEquals(now, each.book.members()));
  }

  @Test
  void rowMovesANodeOnlyOnceItHasLeftItsAddress() {
    var one = node("a");
    var original = node("b");
    var copy = node("b");
    var witness = start(one, at(one, original));
    start(copy, at(copy));
    witness.book.list(at(one, copy));
    assertFalse(witness.givesWay());
    assertEquals(at(one, original), witness.book.members());
    original.close();
    assertFalse(witness.givesWay());
    assertEquals(at(one, copy), witness.book.members());
  }

  @Test
  void staleNodeLearnsTheMembersFromOneThatIsNewToIt() {
    var stale = node("a");
    var added = node("b");
    var removedId = "c".repeat(32);
    var staleId = stale.member().nodeId();
    var addedId = added.member().nodeId();
    var rosters = start(stale, at(stale)).book.rosters();
    rosters.applied(new Roster(1, 5, Set.of(staleId, removedId)));
    stale.guard(new PeerGate(_ -> false, rosters::excludes, _ -> false));
    var leader = start(added, at(stale, added));
    assertTrue(rosters.excludes(addedId));

    leader.book.rosters().applied(new Roster(2, 9, Set.of(staleId, addedId)));
    assertFalse(leader.givesWay());
    assertFalse(rosters.excludes(addedId));
    assertTrue(rosters.excludes(removedId));

    leader.book.rosters().applied(new Roster(1_002, 12, Set.of(addedId)));
    assertFalse(leader.givesWay());
    assertFalse(rosters.excludes(staleId));
  }

  @Test
  void fencedNodeLearnsItAtTheNewAddressOfAnother() {
    var one = node("a");
    var two = node("b");
    one.guard(new PeerGate(two.member().nodeId()::equals, _ -> false, _ -> false));
    assertTrue(
        assertThrows(StartException.class, () -> start(two, at(two), one))
            .getMessage()
            .contains("fenced"));
  }
}
