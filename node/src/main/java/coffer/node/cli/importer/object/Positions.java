package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.Digests;
import coffer.node.config.remote.listing.Version;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The ids that versions get in the target. They follow from the source's listing, so a run needs no
 * memory of the last one. An id is 16 hex digits of order, 8 of a hash of the old id, and 8 of a
 * hash of those and the key, by which an imported delete marker is known.
 */
final class Positions {
  private static final int ORDER_BITS_BELOW_MILLIS = 16;
  private static final HexFormat HEX = HexFormat.of();

  private Positions() {}

  /** The order of a version: that of its time, or just above the version before it. */
  static long order(Version version, long before) {
    return Math.max(version.time().toEpochMilli() << ORDER_BITS_BELOW_MILLIS, before + 1);
  }

  static long orderOf(String id) {
    return HexFormat.fromHexDigitsToLong(id, 0, 16);
  }

  static String tail(Version ofSource) {
    if (ofSource.isNull()) {
      return "0".repeat(16);
    }
    var ofId = hash(ofSource.id());
    return ofId + hash(ofId + ofSource.key());
  }

  static String tailOf(String id) {
    return id.substring(16);
  }

  static String id(long order, String tail) {
    return HEX.toHexDigits(order) + tail;
  }

  /** Whether an import wrote this version of the target. Of a marker {@code null}, nobody knows. */
  static boolean isImported(Version ofTarget) {
    if (!ofTarget.isMarker() || ofTarget.isNull()) {
      return ofTarget.sourceId().isPresent();
    }
    return ofTarget.id().endsWith(hash(ofTarget.id().substring(16, 24) + ofTarget.key()));
  }

  private static String hash(String text) {
    return HEX.formatHex(Digests.of("SHA-256", text.getBytes(StandardCharsets.UTF_8)), 0, 4);
  }
}
