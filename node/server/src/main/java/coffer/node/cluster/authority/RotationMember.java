package coffer.node.cluster.authority;

import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerServer;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One node's part in a rotation: it carries out steps, and sends steps to the other members. */
public final class RotationMember implements PeerHandler {
  /** The path to register it for. */
  public static final String PATH = "/authority";

  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);
  private static final int CONFLICT = 409;
  private static final Executor BLOCKING = task -> Thread.ofVirtual().name("authority").start(task);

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
    this.calls = calls;
    this.fileChanges = fileChanges;
  }

  Members members() {
    return members;
  }

  boolean reaches(Member member) {
    return calls.reachable(member);
  }

  /** Sends a step to these members at once, and reports their answers in that order. Blocks. */
  AuthorityReport ask(List<Member> recipients, RotationStep step) {
    var answers =
        recipients.stream()
            .map(
                member ->
                    send(member, step)
                        .exceptionally(failure -> failed(member, failure))
                        .toCompletableFuture())
            .toList();
    return AuthorityReport.of(answers.stream().map(CompletableFuture::join).toList());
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

  private static AuthorityReport.Node failed(Member member, Throwable failure) {
    var reason = PeerServer.saysNoHandler(failure) ? "it is still starting" : Reason.of(failure);
    return new AuthorityReport.Node(StatusPage.place(member), null, false, reason);
  }

  private CompletionStage<AuthorityReport.Node> send(Member member, RotationStep step) {
    if (member.nodeId().equals(members.self().nodeId())) {
      return CompletableFuture.supplyAsync(() -> carryOut(step), BLOCKING);
    }
    var timeout = step.kind() == RotationStep.Kind.REPORT ? REPORT_TIMEOUT : STEP_TIMEOUT;
    return calls
        .call(member, PATH, AdminJson.bytes(step), timeout)
        .thenApply(answer -> AdminJson.output(answer, AuthorityReport.Node.class));
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.supplyAsync(
            () -> carryOut(AdminJson.output(call.body(), RotationStep.class)), BLOCKING)
        .<Answer>thenApply(state -> new Answer.Whole(AdminJson.bytes(state)))
        .exceptionally(failure -> new Answer.Refused(CONFLICT, Reason.of(failure)));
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
    return new AuthorityReport.Node(
        StatusPage.place(members.self()), authority.state(), usedByClients, null);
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
