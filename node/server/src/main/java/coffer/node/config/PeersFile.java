package coffer.node.config;

import coffer.node.peer.Member;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;

/**
 * The file {@code peers} of a data folder, a {@link CheckedFile} with {@code version} (1) and
 * {@code node.<id>=<zone> <host> <port> <raft peer> <state> <url>} for each node of the cluster.
 */
record PeersFile(Path folder) {
  private static final String VERSION = "1";
  private static final String NODE = "node.";

  /** Reads the nodes, sorted by id; empty if there is no file. */
  List<Member> read() {
    var file = file();
    if (!VitalFile.exists(file)) {
      return List.of();
    }
    try {
      var properties = CheckedFile.load(file);
      var members = new ArrayList<Member>();
      for (var name : properties.stringPropertyNames()) {
        if (name.startsWith(NODE)) {
          members.add(member(name.substring(NODE.length()), properties.getProperty(name)));
        }
      }
      members.sort(Comparator.comparing(Member::nodeId));
      return members;
    } catch (IOException | IllegalArgumentException failed) {
      throw new StartException(file + " cannot be read: " + Reason.of(failed));
    }
  }

  void write(List<Member> members) {
    var properties = new Properties();
    properties.setProperty("version", VERSION);
    for (var member : members) {
      properties.setProperty(NODE + member.nodeId(), text(member));
    }
    try {
      CheckedFile.write(file(), properties);
    } catch (IOException failed) {
      throw new StartException(
          "cannot save the nodes of the cluster in " + folder + ": " + Reason.of(failed));
    }
  }

  private Path file() {
    return folder.resolve("peers");
  }

  private static String text(Member member) {
    return String.join(
        " ",
        member.zone(),
        member.host(),
        Integer.toString(member.port()),
        member.raftPeer(),
        member.state().name(),
        member.url());
  }

  private static Member member(String nodeId, String text) {
    var fields = text.split(" ", -1);
    if (fields.length != 6) {
      throw new IllegalArgumentException("expected six fields for a node");
    }
    return new Member(
        nodeId,
        fields[0],
        fields[1],
        Integer.parseInt(fields[2]),
        fields[3],
        Member.State.valueOf(fields[4]),
        fields[5]);
  }
}
