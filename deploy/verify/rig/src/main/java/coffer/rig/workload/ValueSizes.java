package coffer.rig.workload;

import java.util.Random;

/**
 * The lengths of values, mostly near limits at which a store may treat them differently: stored in
 * the index below 16 KiB, divided into segments of 64 KiB and chunks of 1 MiB, with files of their
 * own from 512 KiB of ciphertext, and written by another path from 8 MiB.
 */
final class ValueSizes {
  static final int PART_BYTES = 5 << 20;

  /** Encrypted, 512 KiB: eight segments have a tag of 16 bytes each. */
  static final int FILE_MIN = (512 << 10) - 8 * 16;

  private static final int[] EDGES = {16 << 10, 64 << 10, 128 << 10, FILE_MIN, 1 << 20};
  private static final int INLINE_MAX = 16 << 10;
  private static final int MEDIUM_MAX = 256 << 10;
  private static final int CHUNK = 1 << 20;
  private static final int LARGE_MIN = 8 << 20;

  private ValueSizes() {}

  /** Returns a random length, usually small for a high rate of operations. */
  static int draw(Random random) {
    int percent = random.nextInt(100);
    if (percent < 58) {
      return between(random, Value.HEADER_BYTES, INLINE_MAX);
    }
    if (percent < 78) {
      return EDGES[random.nextInt(EDGES.length)] + random.nextInt(3) - 1;
    }
    if (percent < 90) {
      return between(random, INLINE_MAX, MEDIUM_MAX);
    }
    return percent < 99 ? between(random, FILE_MIN, 3 * CHUNK) : LARGE_MIN + random.nextInt(CHUNK);
  }

  /** Returns a random length of two or three parts, the last one short. */
  static int drawMultipart(Random random) {
    return (1 + random.nextInt(2)) * PART_BYTES + between(random, 1, MEDIUM_MAX);
  }

  private static int between(Random random, int least, int below) {
    return least + random.nextInt(below - least);
  }
}
