package coffer.node.index.decision;

import coffer.store.encryption.ObjectEncryption;
import java.util.Map;

/**
 * The room in a page of objects, versions or uploads, which ends at a count or when its keys and
 * headers have filled {@link #BYTES_MAX}. For one page.
 */
final class PageRoom {
  /** Room for 1,000 of the longest keys with ordinary headers. */
  static final int BYTES_MAX = 2 << 20;

  private int entries;
  private long bytes = BYTES_MAX;

  PageRoom(int entriesMax) {
    entries = entriesMax;
  }

  boolean isFull() {
    return entries == 0 || bytes <= 0;
  }

  /** Counts a common prefix or a delete marker. */
  void take(byte[] name) {
    entries--;
    bytes -= name.length;
  }

  void take(byte[] name, Map<String, String> headers, ObjectEncryption encryption) {
    take(name);
    bytes -= length(headers) + length(encryption.userContext());
  }

  private static long length(Map<String, String> texts) {
    long length = 0;
    for (var text : texts.entrySet()) {
      length += text.getKey().length() + text.getValue().length();
    }
    return length;
  }
}
