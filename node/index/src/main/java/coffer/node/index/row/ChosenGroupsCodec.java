package coffer.node.index.row;

import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;

/**
 * The codec of the row with the groups on chosen nodes: its revision, optionally the node that may
 * restart, and the groups. Each is its name, scope and state, the ids of the chosen nodes, and for
 * each seat the node's id, the phase and the Raft peer id.
 */
public final class ChosenGroupsCodec {
  private static final int VERSION = 1;

  private ChosenGroupsCodec() {}

  /**
   * The row's key: that of the founder of a zone with an impossible name, which restores leave out.
   * It names nodes, so it means nothing in another cluster.
   */
  public static byte[] key() {
    return RowKeys.founder("!groups");
  }

  public static byte[] encode(ChosenGroups row) {
    var writer = new RowWriter(VERSION, 1024).number(row.revision());
    writer.optional(row.restarting(), writer::string).number(row.groups().size());
    row.groups().forEach(group -> write(writer, group));
    return writer.toBytes();
  }

  @SuppressWarnings("EnumOrdinal") // states and phases are only ever appended
  private static void write(RowWriter writer, ChosenGroup group) {
    writer.string(group.name()).string(group.scope().id()).octet(group.state().ordinal());
    writer.number(group.chosen().size());
    group.chosen().forEach(writer::string);
    writer.number(group.seats().size());
    group
        .seats()
        .forEach(
            (nodeId, seat) ->
                writer.string(nodeId).octet(seat.phase().ordinal()).string(seat.raftPeer()));
  }

  /** Fails with {@link CorruptRowException}. */
  public static ChosenGroups decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    long revision = reader.number();
    var restarting = reader.optional(reader::string);
    var groups = new ArrayList<ChosenGroup>();
    for (int left = reader.count(); left > 0; left--) {
      groups.add(group(reader));
    }
    reader.end();
    return new ChosenGroups(revision, groups, restarting);
  }

  private static ChosenGroup group(RowReader reader) {
    var name = reader.string();
    var scope =
        Scope.withId(reader.string())
            .orElseThrow(() -> new CorruptRowException("a group of no scope"));
    var state = reader.oneOf(ChosenGroup.State.values());
    var chosen = new HashSet<String>();
    for (int left = reader.count(); left > 0; left--) {
      chosen.add(reader.string());
    }
    var seats = new HashMap<String, ChosenGroup.Seat>();
    for (int left = reader.count(); left > 0; left--) {
      seats.put(
          reader.string(),
          new ChosenGroup.Seat(reader.oneOf(ChosenGroup.Phase.values()), reader.string()));
    }
    return new ChosenGroup(name, scope, state, chosen, seats);
  }
}
