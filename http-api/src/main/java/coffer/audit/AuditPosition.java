package coffer.audit;

/**
 * A place in an audit log, before which a search goes on.
 *
 * @param file number of the file's first record; 0 for records without numbers
 * @param offset in bytes, where a line ends
 */
record AuditPosition(long file, long offset) {
  /** The beginning of the log, before which there is nothing. */
  static final AuditPosition BEGINNING = new AuditPosition(0, 0);

  /** Longer than any file, and later than any record. */
  static final AuditPosition END = new AuditPosition(Long.MAX_VALUE, Long.MAX_VALUE);

  /**
   * Reads {@link #text}.
   *
   * @throws IllegalArgumentException when it is none
   */
  static AuditPosition parse(String text) {
    int dot = text.indexOf('.');
    if (dot < 0) {
      throw new IllegalArgumentException("not a position in an audit log");
    }
    long file = Long.parseLong(text, 0, dot, 10);
    long offset = Long.parseLong(text, dot + 1, text.length(), 10);
    if (file < 0 || offset < 0) {
      throw new IllegalArgumentException("not a position in an audit log");
    }
    return new AuditPosition(file, offset);
  }

  String text() {
    return file + "." + offset;
  }
}
