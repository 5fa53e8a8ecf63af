package coffer.lab.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The fingerprint of an object's bytes. It is a CRC because that of an object follows from those of
 * its parts, which arrive in any order.
 *
 * @param size in bytes
 */
public record Content(long size, int crc32c) {
  /** That of no bytes. */
  public static final Content EMPTY = new Content(0, 0);

  /** Polynomials have their lowest term in the highest bit (RFC 3720, appendix B.4). */
  private static final int CASTAGNOLI = 0x82F63B78;

  private static final int X_TO_THE_8TH = 1 << 23;

  /** Reads a stream to its end. */
  public static Content of(InputStream bytes) throws IOException {
    var crc = new CRC32C();
    long size = new CheckedInputStream(bytes, crc).transferTo(OutputStream.nullOutputStream());
    return new Content(size, (int) crc.getValue());
  }

  /** Returns the fingerprint of these bytes with others behind them. */
  public Content followedBy(Content next) {
    int shifted = crc32c;
    int power = X_TO_THE_8TH;
    for (long bytes = next.size; bytes != 0; bytes >>>= 1) {
      shifted = (bytes & 1) == 0 ? shifted : product(shifted, power);
      power = product(power, power);
    }
    return new Content(size + next.size, shifted ^ next.crc32c);
  }

  private static int product(int one, int other) {
    int sum = 0;
    int term = other;
    for (int bits = one; bits != 0; bits <<= 1) {
      sum ^= bits < 0 ? term : 0;
      term = (term >>> 1) ^ ((term & 1) == 0 ? 0 : CASTAGNOLI);
    }
    return sum;
  }
}
