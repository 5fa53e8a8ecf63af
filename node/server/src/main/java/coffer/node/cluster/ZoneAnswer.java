package coffer.node.cluster;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The answer of a node to the zone's bootstrap: {@code u8 version 1, text node id, u8 member, text
 * incarnation, u32 members, text lowest}, where a text has its length as u16 before it.
 *
 * @param member whether it is in a Pekko cluster
 * @param incarnation address and random id of that cluster's oldest member; empty if there is none
 * @param members how many that cluster has
 * @param lowest the smallest of their addresses, compared as text; empty if there is none
 */
record ZoneAnswer(String nodeId, boolean member, String incarnation, int members, String lowest) {
  private static final int VERSION = 1;

  static ZoneAnswer none(String nodeId) {
    return new ZoneAnswer(nodeId, false, "", 0, "");
  }

  byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeByte(VERSION);
      out.writeUTF(nodeId);
      out.writeByte(member ? 1 : 0);
      out.writeUTF(incarnation);
      out.writeInt(members);
      out.writeUTF(lowest);
    } catch (IOException tooLong) {
      throw new IllegalStateException("cannot be written", tooLong);
    }
    return bytes.toByteArray();
  }

  static ZoneAnswer decode(byte[] body) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(body));
    if (in.readUnsignedByte() != VERSION) {
      throw new IOException("unknown version of a zone answer");
    }
    var answer =
        new ZoneAnswer(
            in.readUTF(), in.readUnsignedByte() == 1, in.readUTF(), in.readInt(), in.readUTF());
    if (in.read() >= 0) {
      throw new IOException("bytes after the end of a zone answer");
    }
    return answer;
  }
}
