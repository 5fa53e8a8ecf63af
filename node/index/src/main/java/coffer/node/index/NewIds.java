package coffer.node.index;

import coffer.node.peer.placement.PieceId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;

/**
 * The ids of blobs and extent groups that one restore of single objects gives. The old ones may be
 * in use, or be garbage that is about to be deleted. Derived from them, so that nobody has to keep
 * a table.
 *
 * @param millis when the restore began, since 1970
 * @param salt random, for one restore
 * @param copies whether the blobs are never to be coded
 */
public record NewIds(long millis, String salt, boolean copies) {

  /** The same for a bucket that keeps copies, or for one that does not. */
  public NewIds keepingCopies(boolean keeping) {
    return new NewIds(millis, salt, keeping);
  }

  /** Of this time, and of the same lane unless that would be coded in spite of the bucket. */
  public String blob(String old) {
    var time = HexFormat.of().toHexDigits(millis).substring(4);
    var random = group(old);
    // Without the digits that a UUID has fixed.
    var lane = copies && PieceId.isCodable(old) ? "04" : old.substring(0, 2);
    return lane + time + random.substring(0, 6) + random.substring(20);
  }

  String group(String old) {
    var name = (salt + old).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(name).toString().replace("-", "");
  }
}
