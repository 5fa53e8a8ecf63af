package coffer.node.cluster.presence;

import coffer.node.cluster.report.Edition;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.PeerView.Link;
import coffer.node.cluster.report.PeerView.LinkFault;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.cluster.report.ReportRoutes;
import coffer.node.peer.Contact;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source of the {@link PeerTable}'s evidence: it asks the other nodes for their reports, and
 * gathers their other signs. It logs once that a node is down, and once that it is back, so that
 * failed calls need not be logged. Never blocks; safe for use by several threads.
 */
public final class PeerMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);

  /** The news that travels with each question and answer. */
  public interface Gossip {
    /** The body of a question. */
    byte[] question();

    /** Receives each report, with the time of its question by the monotonic clock. */
    void onAnswer(NodeReport report, long askedNanos);
  }

  private final PeerTable table;
  private final Members members;
  private final PeerCalls calls;
  private final Gossip gossip;

  @GuardedBy("this")
  private final Set<String> loggedDown = new HashSet<>();

  public PeerMonitor(PeerTable table, Members members, PeerCalls calls, Gossip gossip) {
    this.table = table;
    this.members = members;
    this.calls = calls;
    this.gossip = gossip;
  }

  /**
   * Observes all nodes, and asks those that are due. One thread calls it at each {@link
   * PeerTable#TICK}.
   *
   * @param callsFrom the number of calls that have arrived from the node with an id
   * @param answersRaft whether a node has just answered this one's Raft
   * @param own this node's last report
   */
  public void tick(
      ToLongFunction<String> callsFrom, Predicate<Member> answersRaft, NodeReport own) {
    var others = members.others();
    var signs = new LinkedHashMap<String, PeerEvidence.Signs>();
    for (var node : others) {
      var contact = calls.contact(node);
      signs.put(
          node.nodeId(),
          new PeerEvidence.Signs(
              contact,
              callsFrom.applyAsLong(node.nodeId()),
              contact != Contact.ANSWERING && answersRaft.test(node)));
    }
    var due = table.observe(signs, own);
    for (var node : others) {
      logChange(node, "it sends no report");
      if (due.contains(node.nodeId())) {
        ask(node, false);
      }
    }
  }

  /** Asks all nodes now; completes when those that may answer have answered or failed. */
  public CompletableFuture<Void> askAll() {
    var awaited = new ArrayList<CompletableFuture<Void>>();
    for (var node : members.others()) {
      boolean hopeless =
          table.state(node.nodeId()) == PeerState.DOWN && calls.contact(node) == Contact.SILENT;
      var over = ask(node, true).orElseGet(() -> table.latestQuestion(node.nodeId()));
      if (!hopeless) {
        awaited.add(over);
      }
    }
    return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
  }

  /** Returns the end of the question; empty if too many are open already. */
  private Optional<CompletableFuture<Void>> ask(Member node, boolean probeFirst) {
    return table.beginQuestion(node.nodeId()).map(question -> send(node, question, probeFirst));
  }

  private CompletableFuture<Void> send(
      Member node, ReportQuestions.Asked question, boolean probeFirst) {
    var known = question.known();
    var query = known.map(Edition::query).orElse(Edition.FIRST_QUERY);
    var news = gossip.question();
    var reply =
        probeFirst
            ? ReportRoutes.AFTER_PROBES.ask(calls, node, news)
            : ReportRoutes.EDITION.ask(calls, node, new ReportRoutes.EditionRequest(query, news));
    var _ =
        reply
            .thenApply(
                answer -> known.isPresent() ? known.get().next(answer) : Edition.read(answer))
            .whenComplete(
                (edition, failure) -> {
                  if (failure == null) {
                    table.answered(node.nodeId(), question, edition);
                  } else {
                    table.failed(node.nodeId(), question, isRefusal(node, failure));
                  }
                  logChange(node, failure == null ? "it sends no report" : Reason.of(failure));
                  question.over().complete(null);
                })
            .thenAccept(edition -> gossip.onAnswer(edition.report(), question.atNanos()));
    return question.over();
  }

  private boolean isRefusal(Member node, Throwable failure) {
    return calls.contact(node) == Contact.REFUSING
        || StageFailure.cause(failure) instanceof PeerException.Refused;
  }

  /**
   * The links that fail now. All nodes call each other every second, which tests the first port of
   * each.
   *
   * @param probed those that {@link PortProbes} have found failing
   */
  public Set<Link> failingLinks(Set<Link> probed) {
    var failing = new HashSet<>(probed);
    for (var node : members.others()) {
      if (!calls.reachable(node)) {
        failing.add(new Link(node.nodeId(), Port.CALLS));
      }
    }
    return failing;
  }

  /** Notes the {@link #failingLinks} in the table, and returns them for this node's report. */
  public List<LinkFault> linkFaults(Set<Link> probed) {
    return table.observeLinks(failingLinks(probed));
  }

  private synchronized void logChange(Member node, String reasonIfDown) {
    var state = table.state(node.nodeId());
    if (state == PeerState.DOWN && loggedDown.add(node.nodeId())) {
      LOG.warn(
          "node {} at {}:{} does not answer and will be avoided: {}",
          node.label(),
          node.host(),
          node.port(),
          reasonIfDown);
    } else if (state == PeerState.UP && loggedDown.remove(node.nodeId())) {
      LOG.info("node {} at {}:{} answers again", node.label(), node.host(), node.port());
    }
  }
}
