package coffer.node.index.row;

import coffer.node.peer.Member;

/**
 * The codec of member rows: zone, host, port, Raft peer, state (1 byte: 0 active, 1 leaving, 2
 * joining), URL. The node's id is in the row's key.
 */
public final class MemberCodec {
  private static final int VERSION = 1;
  private static final Member.State[] STATES = {
    Member.State.ACTIVE, Member.State.LEAVING, Member.State.JOINING
  };

  private MemberCodec() {}

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(Member member) {
    return new RowWriter(VERSION, 256)
        .string(member.zone())
        .string(member.host())
        .number(member.port())
        .string(member.raftPeer())
        .octet(SharedCodecs.code(STATES, member.state()))
        .string(member.url())
        .toBytes();
  }

  /** Decodes a member from the row's key and value; fails with {@link CorruptRowException}. */
  public static Member decode(byte[] key, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var member =
        new Member(
            RowKeys.nameIn(key),
            reader.string(),
            reader.string(),
            reader.count(),
            reader.string(),
            reader.oneOf(STATES),
            reader.string());
    reader.end();
    return member;
  }
}
