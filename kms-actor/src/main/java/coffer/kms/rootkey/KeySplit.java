package coffer.kms.rootkey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.bouncycastle.crypto.threshold.ShamirSecretSplitter;
import org.bouncycastle.crypto.threshold.ShamirSecretSplitter.Algorithm;
import org.bouncycastle.crypto.threshold.ShamirSplitSecret;
import org.bouncycastle.crypto.threshold.ShamirSplitSecretShare;
import org.jspecify.annotations.NullMarked;

/**
 * Shamir's secret sharing of a root key, byte by byte in the field of AES. Fewer shares than the
 * threshold say nothing about the key, and shares of different splits do not add up.
 */
@NullMarked
public final class KeySplit {
  private KeySplit() {}

  /** Returns the shares with the numbers 1 to {@code count}, from new random polynomials. */
  public static List<byte[]> split(RootKey key, int threshold, int count) {
    if (threshold < 2) {
      throw new IllegalArgumentException("with a threshold of 1, each share is the key");
    }
    var bytes = key.copy();
    try {
      var splitter =
          ShamirSecretSplitter.getInstance(Algorithm.AES, RootKey.BYTES, new SecureRandom());
      var shares = new ArrayList<byte[]>();
      for (var share : splitter.resplit(bytes, threshold, count).getSecretShares()) {
        shares.add(share.getEncoded());
      }
      return shares;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /**
   * Combines shares, given by their numbers. Too few or wrong ones give a wrong key, so the caller
   * must check it.
   */
  public static RootKey join(Map<Integer, byte[]> shares) {
    var points =
        shares.entrySet().stream()
            .map(share -> new ShamirSplitSecretShare(share.getValue(), share.getKey()))
            .toArray(ShamirSplitSecretShare[]::new);
    try {
      var bytes = ShamirSplitSecret.getInstance(Algorithm.AES, points).getSecret();
      var key = RootKey.copyOf(bytes);
      Arrays.fill(bytes, (byte) 0);
      return key;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
