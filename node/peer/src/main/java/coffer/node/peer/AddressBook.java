package coffer.node.peer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The addresses at which this node has last found the others. They go before those in the member
 * rows and in Raft's configurations, which only nodes that reach each other can change. Safe for
 * use by several threads; never blocks.
 */
public final class AddressBook {
  private final Map<String, Member> found = new ConcurrentHashMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final Rosters rosters = new Rosters(System::nanoTime);
  private volatile List<Member> listed;

  /**
   * @param known the members as the data folder remembers them
   */
  public AddressBook(List<Member> known) {
    listed = List.copyOf(known);
    known.forEach(member -> found.put(member.nodeId(), member));
  }

  /** Who is a member, which peers may know better than this node's rows. */
  public Rosters rosters() {
    return rosters;
  }

  /** Replaces the members by those of the rows. */
  public void list(Collection<Member> rows) {
    listed = List.copyOf(rows);
  }

  /** The members, at the addresses that their rows state. */
  public List<Member> listed() {
    return listed;
  }

  /** The members, at the addresses to dial. */
  public List<Member> members() {
    return listed.stream().map(this::locate).toList();
  }

  /** The member at the address to dial. */
  public Member locate(Member member) {
    var place = found.get(member.nodeId());
    return place == null ? member : member.movedTo(place);
  }

  public Optional<Member> byId(String nodeId) {
    return find(member -> member.nodeId().equals(nodeId));
  }

  public Optional<Member> byRaftPeer(String raftPeer) {
    return find(member -> member.raftPeer().equals(raftPeer));
  }

  /** After a crash, the rows lack the latest members until there is a leader. */
  private Optional<Member> find(Predicate<Member> wanted) {
    return Stream.concat(listed.stream(), found.values().stream())
        .filter(wanted)
        .findFirst()
        .map(this::locate);
  }

  /** Notes that the node runs at this address. */
  public void found(Member member) {
    found.put(member.nodeId(), member);
    listeners.forEach(Runnable::run);
  }

  /** Registers a listener for {@link #found}; it must not block. */
  public void onMove(Runnable listener) {
    listeners.add(listener);
  }
}
