package coffer.node.cluster.discovery;

import coffer.node.config.ClusterSettings;
import coffer.node.config.StartException;
import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RoutineCalls;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The task that keeps a node in touch with the others, without a quorum. In each round it greets
 * those that were silent and one that was not, and tries the addresses that these or the rows have
 * for others. It also learns so that another process runs as this node.
 */
public final class Discovery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Greetings greetings;
  private final AddressBook book;
  private final Optional<ClusterSettings.Join> contact;
  private volatile Optional<Worker> worker = Optional.empty();
  private volatile boolean accepted;

  // Accessed by the start, and then by the thread.
  private final Set<String> inTouch = new HashSet<>();
  private String ofContact = "";
  private boolean fenced;
  private int turn;

  /**
   * @param contact the operator's word on where some other node is
   */
  public Discovery(Greetings greetings, AddressBook book, Optional<ClusterSettings.Join> contact) {
    this.greetings = greetings;
    this.book = book;
    this.contact = contact;
  }

  /**
   * Finds the nodes that run, before this one's logs do. Blocks.
   *
   * @param former this node at the address of its last start, if that was another
   * @throws StartException if this node runs elsewhere
   */
  public void enter(Optional<Member> former) {
    var twin = former.filter(greetings::runs).or(() -> twins(round()).stream().findFirst());
    if (twin.isPresent()) {
      throw new StartException(
          ("node %s is already running at %s, so this data folder is a copy. To move the node, stop"
                  + " it and take its present disks. To add a node, use empty folders and --join")
              .formatted(twin.get().label(), Greetings.address(twin.get())));
    }
    if (fenced) {
      throw new StartException(
          "the node that --join names says that this one is fenced. Move the data folder away, and"
              + " join with an empty one");
    }
    if (inTouch.isEmpty() && !others().isEmpty() && contact.isEmpty()) {
      LOG.atLevel(former.isPresent() ? Level.WARN : Level.INFO)
          .log(
              "no other node answers at its last known address. If they have moved, give this node"
                  + " or them --join with the new address of another");
    }
  }

  /**
   * @param restart restarts the node, which refuses while it runs elsewhere
   */
  public void start(Runnable restart, RoutineCalls routine, Workers workers) {
    Workers.Task turn =
        () -> {
          var others = others();
          if (routine.areDue(others) || !accepted || !isInTouchWith(others)) {
            check(restart);
          }
        };
    worker = Optional.of(workers.every(PAUSE, "looking for the other nodes", turn));
  }

  /** Whether other nodes have answered, and know of no other process that runs as this node. */
  public boolean isAccepted() {
    return accepted;
  }

  /** Two processes may have started while they were cut off. The one that most nodes dial stays. */
  void check(Runnable restart) {
    if (twins(round()).isEmpty()) {
      return;
    }
    inTouch.clear();
    var answers = round();
    var twins = twins(answers);
    if (!twins.isEmpty()
        && 2 * twins.size() >= answers.size()
        && worker.filter(Worker::isStopped).isEmpty()) {
      LOG.error("this node also runs at {}, and gives way", Greetings.address(twins.getFirst()));
      restart.run();
    }
  }

  /** The answers, one for each node. */
  private Collection<Greeting> round() {
    var answers = new HashMap<String, Greeting>();
    var asked = due();
    asked.forEach(member -> inTouch.remove(member.nodeId()));
    gather(asked, greetings::greet, answers);
    if (ofContact.isEmpty() || !isInTouchWith(others())) {
      contact.flatMap(this::ask).ifPresent(answer -> answers.put(answer.self().nodeId(), answer));
    }
    if (twins(answers.values()).isEmpty()) {
      gather(hints(answers.values()), greetings::follow, answers);
    }
    if (!answers.isEmpty()) {
      accepted = twins(answers.values()).isEmpty();
    }
    return answers.values();
  }

  private boolean isInTouchWith(List<Member> nodes) {
    return nodes.stream().map(Member::nodeId).allMatch(inTouch::contains);
  }

  private List<Member> others() {
    return book.members().stream().filter(member -> !greetings.isSelf(member)).toList();
  }

  private List<Member> due() {
    var due = new ArrayList<Member>();
    var answering = new ArrayList<Member>();
    others().forEach(member -> (inTouch.contains(member.nodeId()) ? answering : due).add(member));
    if (!answering.isEmpty()) {
      turn = (turn + 1) % answering.size();
      due.add(answering.get(turn));
    }
    return due;
  }

  private List<Member> hints(Collection<Greeting> answers) {
    return Stream.concat(
            book.listed().stream(), answers.stream().flatMap(answer -> answer.members().stream()))
        .filter(hint -> !greetings.isSelf(hint))
        .distinct()
        .filter(hint -> book.byId(hint.nodeId()).filter(at -> !at.sharesAddress(hint)).isPresent())
        .toList();
  }

  private void gather(
      List<Member> nodes,
      Function<Member, Optional<Greeting>> question,
      Map<String, Greeting> answers) {
    var asked =
        nodes.stream()
            .map(
                node ->
                    CompletableFuture.supplyAsync(
                        () -> question.apply(node), Thread::startVirtualThread))
            .toList();
    for (var answer : asked.stream().flatMap(each -> each.join().stream()).toList()) {
      inTouch.add(answer.self().nodeId());
      answers.put(answer.self().nodeId(), answer);
    }
  }

  /** A failure stops no start: the other node may start later, or the option may be years old. */
  private Optional<Greeting> ask(ClusterSettings.Join at) {
    try {
      var answer = greetings.greet(at.host(), at.port());
      if (!greetings.isSelf(answer.self()) || answer.twin() != null) {
        report(Level.INFO, at, "node " + answer.self().label() + " answers there");
        return Optional.of(answer);
      }
      report(Level.WARN, at, "that is this node, so the others must come to it");
    } catch (PeerException refused) {
      fenced = PeerRefusal.FENCED.caused(refused);
      report(
          Level.WARN,
          at,
          fenced
              ? "that node has fenced this one"
              : "that node tells no addresses: it is starting");
    } catch (IOException silent) {
      report(
          Level.WARN,
          at,
          "no node of this cluster answers there (%s); trying again while nodes are missing"
              .formatted(Reason.of(silent)));
    }
    return Optional.empty();
  }

  private void report(Level level, ClusterSettings.Join at, String result) {
    if (!result.equals(ofContact)) {
      ofContact = result;
      LOG.atLevel(level).log("--join {}:{}: {}", at.host(), at.port(), result);
    }
  }

  private static List<Member> twins(Collection<Greeting> answers) {
    return answers.stream().flatMap(answer -> Optional.ofNullable(answer.twin()).stream()).toList();
  }

  @Override
  public void close() {
    worker.ifPresent(Worker::close);
  }
}
