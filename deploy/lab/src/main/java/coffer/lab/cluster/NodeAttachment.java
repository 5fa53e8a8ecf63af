package coffer.lab.cluster;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Path;

/** The way into the JVM of a running node, which only its own user has. */
final class NodeAttachment {
  private NodeAttachment() {}

  /**
   * Loads an agent, or calls it again.
   *
   * @throws IOException if the process does not take it
   */
  static void load(long pid, Path agent, String options) throws IOException {
    try {
      var machine = VirtualMachine.attach(Long.toString(pid));
      try {
        machine.loadAgent(agent.toString(), options);
      } finally {
        machine.detach();
      }
    } catch (AgentInitializationException | AgentLoadException | AttachNotSupportedException no) {
      throw new IOException(
          "cannot attach the agent " + agent + " to the node: " + Reason.of(no), no);
    }
  }
}
