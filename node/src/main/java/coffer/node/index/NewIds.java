package coffer.node.index;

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
 */
public record NewIds(long millis, String salt) {
  /** Of the same lane, and of this time. */
  public String blob(String old) {
    var time = HexFormat.of().toHexDigits(millis).substring(4);
    var random = group(old);
    // Without the digits that a UUID has fixed.
    return old.substring(0, 2) + time + random.substring(0, 6) + random.substring(20);
  }

  String group(String old) {
    var name = (salt + old).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(name).toString().replace("-", "");
  }
}
