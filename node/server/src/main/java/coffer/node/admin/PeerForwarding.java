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
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerServer;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The forwarding of calls between nodes, whose certificates vouch for the caller. Every answer is
 * sent as a stream, so that a call may take any time and yet a node that hangs is noticed.
 */
public record PeerForwarding(Members members, PeerCalls calls) implements AdminNodes {
  /** The path of calls between nodes. */
  public static final String PATH = "/admin/v1";

  private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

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
      var answer = calls.open(member, PATH, AdminJson.bytes(request), SILENCE_MAX);
      return LineReader.of(answer, answer, name);
    } catch (IOException failed) {
      throw AdminException.unreachable(name + " does not answer: " + Reason.of(failed));
    } catch (PeerException failed) {
      throw refusal(name, failed);
    }
  }

  static AdminException refusal(String name, PeerException failed) {
    return switch (failed.kind()) {
      case UNREACHED ->
          AdminException.unreachable(name + " is down or cannot be reached: " + Reason.of(failed));
      case UNKNOWN ->
          AdminException.unreachable(
              name + " did not answer, and may have carried out the call: " + Reason.of(failed));
      case REFUSED ->
          PeerServer.saysNoHandler(failed)
              ? AdminException.unavailable(name + " is still starting")
              : AdminException.unavailable(name + " refuses the call: " + Reason.of(failed));
    };
  }

  /** The handler of the calls that other nodes forward. */
  public static PeerHandler handler(AdminApi api) {
    return call ->
        CompletableFuture.completedFuture(
            new PeerHandler.Answer.Streamed(
                out -> {
                  var request = AdminJson.output(call.body(), AdminRequest.class);
                  try (var answer = api.fromPeer(request, call.caller().node())) {
                    write(answer.read(), answer, out);
                  }
                }));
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
