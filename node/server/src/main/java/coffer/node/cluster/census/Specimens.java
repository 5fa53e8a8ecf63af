package coffer.node.cluster.census;

import coffer.node.peer.placement.Partitions;
import java.util.HexFormat;

/**
 * Made-up blob ids. Under a layout all codable blobs of a partition have the same slots, and so
 * have all others: what holds for one of these ids holds for them.
 */
final class Specimens {
  private static final String[] CODABLE = find("03");
  private static final String[] UNCODED = find("01");

  private Specimens() {}

  static String codable(int partition) {
    return CODABLE[partition];
  }

  static String uncoded(int partition) {
    return UNCODED[partition];
  }

  private static String[] find(String firstByte) {
    var head = firstByte + "0".repeat(14);
    long high = HexFormat.fromHexDigitsToLong(head);
    var ids = new String[Partitions.COUNT];
    for (long low = 0, left = ids.length; left > 0; low++) {
      int partition = Partitions.of(high, low);
      if (ids[partition] == null) {
        ids[partition] = head + HexFormat.of().toHexDigits(low);
        left--;
      }
    }
    return ids;
  }
}
