package coffer.node.storage.journal;

/**
 * The position of a record.
 *
 * @param file number of its file
 * @param offset of its first byte
 * @param headBytes length of its header
 * @param bodyBytes length of its body
 */
public record Place(long file, int offset, int headBytes, int bodyBytes) {

  /** The offset after the record. */
  int end() {
    return offset + JournalFile.PREFIX_BYTES + headBytes + bodyBytes;
  }

  int recordBytes() {
    return end() - offset;
  }

  int bodyOffset() {
    return offset + JournalFile.PREFIX_BYTES + headBytes;
  }
}
