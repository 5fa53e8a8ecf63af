package coffer.node.cluster.authority;

import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.node.cluster.authority.RotationStep.Kind;
import coffer.node.peer.Member;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The coordinator of a rotation of the certificate authority, and with it of the join secret. Its
 * methods block, and fail with {@link AdminException}.
 */
public final class AuthorityRotation {
  private static final RotationStep REPORT = RotationStep.of(Kind.REPORT, "");

  private final Supplier<Optional<RotationMember>> local;
  private final AdminNodes names;
  private final Runnable requireCurrentMembers;
  private final Duration drain;
  private final ReentrantLock running = new ReentrantLock();

  /**
   * Creates the coordinator of one node.
   *
   * @param local gives nothing on a standalone node that has never had an authority
   * @param requireCurrentMembers throws unless this node knows all members, and all can take part
   * @param drain the time for each member in which connections with old certificates are replaced
   */
  public AuthorityRotation(
      Supplier<Optional<RotationMember>> local,
      AdminNodes names,
      Runnable requireCurrentMembers,
      Duration drain) {
    this.local = local;
    this.names = names;
    this.requireCurrentMembers = requireCurrentMembers;
    this.drain = drain;
  }

  /** Asks every member which authorities it trusts. */
  public AuthorityReport report() {
    return local
        .get()
        .map(self -> self.ask(self.members().all(), REPORT))
        .orElseGet(() -> AuthorityReport.of(List.of()));
  }

  /** Carries out a request, and returns what all members report afterwards. */
  public AuthorityReport rotate(RotationRequest request) {
    if (Stream.of(request.prepare(), request.finish(), request.force()).filter(set -> set).count()
        > 1) {
      throw AdminException.invalid("give only one of --prepare, --finish and --force");
    }
    if (!running.tryLock()) {
      throw AdminException.conflict(
          "this node is rotating the certificate authority already; try again in a minute");
    }
    try {
      local.get().ifPresent(self -> rotate(self, request));
      return report();
    } finally {
      running.unlock();
    }
  }

  private void rotate(RotationMember self, RotationRequest request) {
    var members = participants(self, request);
    var before = require(self, members, REPORT);
    if (request.prepare()) {
      distribute(self, members, before.complete() ? create(self, members) : before.fingerprint());
      return;
    }
    if (request.finish() && before.rootKey().isEmpty()) {
      throw AdminException.conflict("no rotation has been prepared: begin with --prepare");
    }
    if (before.usedByClients() && !request.finish() && !request.force()) {
      throw AdminException.conflict(
          "clients trust this authority for HTTPS, and would refuse a new one. Run with --prepare,"
              + " give them tls/ca.pem, and run with --finish; or replace it at once with --force");
    }
    if (!before.complete() || request.finish()) {
      finish(self, request, before.fingerprint());
    }
    // The key of a rotation that had begun earlier may be in the stolen folder too.
    if (!request.finish()) {
      finish(self, request, create(self, members));
    }
  }

  private List<Member> participants(RotationMember self, RotationRequest request) {
    requireCurrentMembers.run();
    var excluded =
        request.without().stream().map(name -> AdminNode.named(name, names.all()).id()).toList();
    if (excluded.contains(names.self().id())) {
      throw AdminException.invalid(
          "--without names the node that is asked: run the command on another");
    }
    var all = self.members().all();
    var included = all.stream().filter(member -> !excluded.contains(member.nodeId())).toList();
    for (var member : included) {
      if (member.state() == Member.State.LEAVING) {
        throw AdminException.conflict(
            "node %s is being decommissioned, and must not get the new authority. Wait until it has left, or shut it out now with --without"
                .formatted(member.label()));
      }
    }
    if (2 * included.size() <= all.size()
        && all.stream().anyMatch(member -> !included.contains(member) && self.reaches(member))) {
      throw AdminException.conflict(
          "--without would leave no majority of the nodes: decommission them first");
    }
    return included;
  }

  /** All coordinators ask the same member, which refuses the second of two concurrent rotations. */
  private static String create(RotationMember self, List<Member> members) {
    return require(self, List.of(members.getFirst()), RotationStep.of(Kind.CREATE, ""))
        .fingerprint();
  }

  private static void distribute(RotationMember self, List<Member> members, String fingerprint) {
    var answers = require(self, members, REPORT).nodes();
    var ids = members.stream().map(Member::nodeId).toList();
    for (int i = 0; i < members.size(); i++) {
      var state = answers.get(i).state();
      if (state != null && state.newest().fingerprint().equals(fingerprint)) {
        require(self, List.of(members.get(i)), new RotationStep(Kind.DISTRIBUTE, fingerprint, ids));
        return;
      }
    }
    throw AdminException.conflict("another rotation has overtaken this one; repeat the command");
  }

  private void finish(RotationMember self, RotationRequest request, String fingerprint) {
    var members = participants(self, request);
    distribute(self, members, fingerprint);
    require(self, members, RotationStep.of(Kind.SWITCH, fingerprint));
    if (members.size() > 1) {
      // A node that switched early may have connected again to one that had not. The repeated step
      // replaces those connections too, so that the retirement interrupts no call.
      require(self, members, RotationStep.of(Kind.SWITCH, fingerprint));
      // A leader that lost the connections to all its followers at once could lose its quorum.
      for (var member : members) {
        require(self, List.of(member), RotationStep.of(Kind.RECONNECT, fingerprint));
        awaitDrain();
      }
    }
    require(self, members, RotationStep.of(Kind.RETIRE, fingerprint));
    // The final report must include a node that has joined meanwhile.
    requireCurrentMembers.run();
  }

  private void awaitDrain() {
    try {
      Thread.sleep(drain);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw AdminException.unavailable("the rotation was interrupted; repeat the command");
    }
  }

  private static AuthorityReport require(
      RotationMember self, List<Member> members, RotationStep step) {
    try {
      return self.require(members, step);
    } catch (AdminException failed) {
      throw AdminException.unavailable(
          "the certificate authority is not replaced: %s. Repeat the command when that node works, or shut it out with --without"
              .formatted(Reason.of(failed)));
    }
  }
}
