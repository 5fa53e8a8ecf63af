package coffer.node.cluster.authority;

import coffer.admin.AdminException;
import coffer.node.peer.LoopbackCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/** One node's part in a rotation: it carries out steps, and sends steps to the other members. */
public final class RotationMember {
  private static final PeerRoute<RotationStep, AuthorityReport.Node> STEP =
      new PeerRoute<>(
          PeerPath.AUTHORITY,
          BodyCodec.json(RotationStep.class),
          BodyCodec.json(AuthorityReport.Node.class),
          Duration.ofSeconds(60));

  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

  private final ClusterAuthority authority;
  private final boolean usedByClients;
  private final Members members;
  private final PeerCalls calls;
  private final Consumer<Runnable> fileChanges;

  /**
   * Creates the part of the node that is {@code members.self()}.
   *
   * @param fileChanges runs a change of the authority's files, and returns when the mirrors have it
   */
  public RotationMember(
      ClusterAuthority authority,
      boolean usedByClients,
      Members members,
      PeerCalls calls,
      Consumer<Runnable> fileChanges) {
    this.authority = authority;
    this.usedByClients = usedByClients;
    this.members = members;
    this.fileChanges = fileChanges;
    this.calls = new LoopbackCalls(members.self(), List.of(responder()), calls);
  }

  Members members() {
    return members;
  }

  boolean reaches(Member member) {
    return calls.reachable(member);
  }

  /** Sends a step to these members at once, and reports their answers in that order. Blocks. */
  AuthorityReport ask(List<Member> recipients, RotationStep step) {
    var route = step.kind() == RotationStep.Kind.REPORT ? STEP.within(REPORT_TIMEOUT) : STEP;
    var replies = route.askAll(calls, recipients, step).join();
    return AuthorityReport.of(
        replies.map(
            (_, state) -> state,
            (node, failure) ->
                new AuthorityReport.Node(node.label(), null, false, Reason.of(failure))));
  }

  /** As {@link #ask}, but throws {@link AdminException} unless all have carried out the step. */
  AuthorityReport require(List<Member> recipients, RotationStep step) {
    var report = ask(recipients, step);
    for (var node : report.nodes()) {
      if (node.error() != null) {
        throw AdminException.unavailable(
            "node " + node.name() + " has not confirmed (" + node.error() + ")");
      }
    }
    return report;
  }

  public Responder responder() {
    return STEP.answerBlocking((_, step) -> carryOut(step))
        .refusingFailures(failure -> PeerRefusal.CONFLICT.because(Reason.of(failure)));
  }

  private AuthorityReport.Node carryOut(RotationStep step) {
    switch (step.kind()) {
      case REPORT -> {}
      case CREATE -> fileChanges.accept(authority::createSuccessor);
      case DISTRIBUTE -> distribute(step);
      case PREPARE ->
          fileChanges.accept(() -> authority.prepare(Base64.getDecoder().decode(step.authority())));
      case SWITCH -> fileChanges.accept(() -> authority.switchTo(step.authority()));
      case RECONNECT -> authority.requestReconnect();
      case RETIRE -> fileChanges.accept(() -> authority.retireBefore(step.authority()));
    }
    return new AuthorityReport.Node(members.self().label(), authority.state(), usedByClients, null);
  }

  /** The addresses come from this node's own list of members, never from the caller. */
  private void distribute(RotationStep step) {
    var recipients =
        step.recipients().stream()
            .map(
                id ->
                    members
                        .byId(id)
                        .filter(member -> member.state() != Member.State.LEAVING)
                        .orElseThrow(
                            () ->
                                AdminException.conflict(
                                    "node " + id + " is leaving, or not known as a member")))
            .toList();
    var wrapped = Base64.getEncoder().encodeToString(authority.exportNewest(step.authority()));
    require(recipients, RotationStep.of(RotationStep.Kind.PREPARE, wrapped));
  }
}
