package coffer.simulation.standin;

import coffer.node.peer.PeerGate;
import coffer.simulation.machine.Connection;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;

/** What mutual TLS gives a Raft connection: a node's id, and a gate that judges each message. */
record RaftIdentity(String nodeId, PeerGate gate) {
  /** A message, and the node whose certificate its connection would have. */
  private record Signed(String sender, Object message) {}

  static RaftIdentity current() {
    return SimulatedProcess.current().get(RaftIdentity.class);
  }

  void send(Connection connection, Object message) {
    connection.send(new Signed(nodeId, message));
  }

  Object receive(Connection connection, long timeoutMillis) throws IOException {
    var signed = (Signed) connection.receive(timeoutMillis);
    if (!gate.admits(signed.sender())) {
      throw new IOException("the peer is not a member");
    }
    return signed.message();
  }
}
