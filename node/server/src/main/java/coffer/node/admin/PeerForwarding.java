package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.admin.AdminPart;
import coffer.admin.AdminReader;
import coffer.admin.AdminRequest;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.RequestCodec;
import coffer.node.peer.route.StreamRoute;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/**
 * The forwarding of calls between nodes, whose certificates vouch for the caller. Every answer is
 * sent as a stream, so that a call may take any time and yet a node that hangs is noticed.
 */
public record PeerForwarding(Members members, PeerCalls calls) implements AdminNodes {
  private static final StreamRoute<AdminRequest> FORWARD =
      new StreamRoute<>(
          PeerPath.ADMIN,
          RequestCodec.inBody(
              new BodyCodec<>(
                  AdminJson::bytes, body -> AdminJson.output(body, AdminRequest.class))),
          Duration.ofSeconds(15));

  @Override
  public AdminNode self() {
    return node(members.self());
  }

  @Override
  public List<AdminNode> all() {
    return members.all().stream().map(PeerForwarding::node).toList();
  }

  private static AdminNode node(Member member) {
    return new AdminNode(
        member.nodeId(), member.zone(), member.host() + ":" + member.port(), member.url());
  }

  @Override
  public AdminReader forward(AdminNode to, AdminRequest request) {
    var member =
        members
            .byId(to.id())
            .orElseThrow(
                () -> AdminException.unreachable("node " + to.name() + " has left the cluster"));
    return send(calls, member, request);
  }

  /** Blocks until the answer begins; fails only if the node does not take the request. */
  static AdminReader send(PeerCalls calls, Member member, AdminRequest request) {
    var name = "node " + node(member).name();
    try {
      var answer = FORWARD.open(calls, member, request);
      return LineReader.of(answer, answer, name);
    } catch (IOException failed) {
      throw AdminException.unreachable(name + " does not answer: " + Reason.of(failed));
    } catch (PeerException failed) {
      throw refusal(name, failed);
    }
  }

  static AdminException refusal(String name, PeerException failed) {
    return switch (failed) {
      case PeerException.Unreached _ ->
          AdminException.unreachable(name + " is down or cannot be reached: " + Reason.of(failed));
      case PeerException.Unanswered _, PeerException.Unreadable _ ->
          AdminException.unreachable(
              name + " did not answer, and may have carried out the call: " + Reason.of(failed));
      case PeerException.Refused refused ->
          refused.refusal() == PeerRefusal.STARTING
              ? AdminException.unavailable(name + " is still starting")
              : AdminException.unavailable(name + " refuses the call: " + Reason.of(failed));
    };
  }

  /** The answers to the calls that other nodes forward. */
  public static Responder responder(AdminApi api) {
    return FORWARD.answerNow(
        (caller, request) ->
            out -> {
              try (var answer = api.fromPeer(request, caller.node())) {
                write(answer.read(), answer, out);
              }
            });
  }

  /** Writes the parts of an answer as lines, up to its last. Blocks. */
  static void write(AdminPart first, AdminReader answer, OutputStream out) throws IOException {
    for (var part = first; ; part = answer.read()) {
      out.write(part.line());
      out.flush();
      if (part.isLast()) {
        return;
      }
    }
  }
}
