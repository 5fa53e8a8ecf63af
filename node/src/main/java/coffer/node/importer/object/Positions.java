package coffer.node.importer.object;

import coffer.node.client.listing.Version;
import coffer.store.checksum.Hashes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The ids that versions get in the target. They follow from the source's listing, so a run needs no
 * memory of the last one. An id is 16 hex digits of order, 8 of a hash of the old id, and 8 of a
 * hash of those and the key, by which an imported version is known. A delete marker has no headers
 * that could name its source, so its second hash covers that name too.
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

  static String tail(Version ofSource, String source) {
    if (ofSource.isNull()) {
      return "0".repeat(16);
    }
    var ofId = hash(ofSource.id());
    return ofId + seal(ofId, ofSource.key(), ofSource.isMarker() ? source : "");
  }

  /** Equal to {@link #identityInTarget} of the copy, whatever the source was called then. */
  static String identityInSource(Version version) {
    return version.isNull() ? Version.NULL : hash(version.id()) + version.time().toEpochMilli();
  }

  static String identityInTarget(Version version) {
    return version.isNull()
        ? Version.NULL
        : version.id().substring(16, 24) + version.time().toEpochMilli();
  }

  static String id(long order, String tail) {
    return HEX.toHexDigits(order) + tail;
  }

  /**
   * Whether an import chose this id, which is not {@code null}.
   *
   * @param source empty for an object, and for a delete marker of release 0.3.0
   */
  static boolean isSealed(Version ofTarget, String source) {
    return ofTarget.id().endsWith(seal(ofTarget.id().substring(16, 24), ofTarget.key(), source));
  }

  private static String seal(String ofId, String key, String source) {
    return hash(source + ofId + key);
  }

  private static String hash(String text) {
    return HEX.formatHex(Hashes.sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0, 4);
  }
}
