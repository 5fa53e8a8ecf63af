package coffer.node.folder.mirror;

import org.jspecify.annotations.NullMarked;

/**
 * What one drive holds of a generated root key.
 *
 * @param store the id of the store
 * @param key the fingerprint of the key
 * @param generation random; the same for all shares of one split
 * @param threshold the number of shares that give the key
 * @param count the number of drives that the split was made for
 * @param number from 1 to {@code count}
 */
@NullMarked
record KeyShare(
    String store, String key, long generation, int threshold, int count, int number, byte[] value) {
  @Override
  public String toString() {
    return "KeyShare[" + number + " of " + count + "]";
  }
}
