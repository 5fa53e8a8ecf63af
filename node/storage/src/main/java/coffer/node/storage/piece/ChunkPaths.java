package coffer.node.storage.piece;

/**
 * The path segments and parameters of chunk calls between nodes, as listed in
 * docs/design/formats.md.
 */
final class ChunkPaths {

  static final String WRITE = "write";
  static final String FINISH = "finish";
  static final String ABANDON = "abandon";
  static final String READ = "read";
  static final String RANGE = "range";
  static final String DELETE = "delete";
  static final String VACANT = "vacant";
  static final String HELD = "held";
  static final String VERIFY = "verify";
  static final String PIECES = "pieces";
  static final String SUMS = "sums";

  /** Options after the {@code ?}, joined by {@code &}. */
  static final String BYTES = "bytes=";

  static final String LAST = "last";
  static final String CHECKED = "checked";
  static final String FROM = "from=";
  static final String WITH_SUMS = "sums=";

  /** Limit of blobs in a call of {@link #DELETE}, {@link #HELD} or {@link #PIECES}. */
  static final int BLOBS_MAX = 4096;

  private ChunkPaths() {}
}
