package coffer.http.wire.checksum;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.checksum.RunningChecksum;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The length, checksum and digests of a request body, computed as it streams in and compared with
 * the expected values. Not thread-safe.
 */
public final class BodyDigests {

  /**
   * The values expected from a body, and the digests to compute.
   *
   * @param length plaintext length in bytes; empty if it is unknown until the end
   * @param sha256Hex the SHA-256 of the signed body; empty if it was not signed
   * @param declared the checksums declared in headers and trailer
   * @param fallback the algorithm to use if the client declared none
   * @param md5 whether to compute the MD5 even without a declared one
   */
  public record Expected(
      OptionalLong length,
      Optional<String> sha256Hex,
      DeclaredChecksums declared,
      ChecksumAlgorithm fallback,
      boolean md5) {}

  /** The computed values. */
  public record Computed(long length, Checksum checksum, Optional<String> md5Hex) {}

  private final Expected expected;
  private final ChecksumAlgorithm algorithm;
  private final RunningChecksum checksum;
  private final @Nullable RunningChecksum sha256;
  private final @Nullable RunningChecksum md5;
  private final List<Consumer<byte[]>> digests = new ArrayList<>(3);
  private @Nullable String trailing;
  private long length;

  public BodyDigests(Expected expected) {
    this.expected = expected;
    algorithm = expected.declared().algorithm().orElse(expected.fallback());
    checksum = RunningChecksum.of(algorithm);
    boolean hashedAnyway = algorithm == ChecksumAlgorithm.SHA256;
    sha256 =
        expected.sha256Hex().isPresent() && !hashedAnyway
            ? RunningChecksum.of(ChecksumAlgorithm.SHA256)
            : null;
    boolean md5Wanted = expected.md5() || expected.declared().md5Base64().isPresent();
    md5 = md5Wanted && algorithm != ChecksumAlgorithm.MD5 ? RunningChecksum.md5() : null;
    for (var digest : new @Nullable RunningChecksum[] {md5, sha256, checksum}) {
      if (digest != null) {
        digests.add(bytes -> digest.update(bytes, 0, bytes.length));
      }
    }
  }

  /** Adds plaintext; fails with IncompleteBody if the body exceeds the expected length. */
  public void update(byte[] bytes) {
    admit(bytes.length);
    digests.forEach(digest -> digest.accept(bytes));
  }

  /**
   * The length check of {@link #update}, for callers that feed the {@link #digests} later. The two
   * methods share no state.
   */
  public void admit(int bytes) {
    length += bytes;
    if (expected.length().isPresent() && length > expected.length().getAsLong()) {
      throw new S3Exception(S3Error.IncompleteBody);
    }
  }

  /** The computations of {@link #update}, the slowest first. Each may run on its own thread. */
  public List<Consumer<byte[]>> digests() {
    return Collections.unmodifiableList(digests);
  }

  /** Sets the declared checksum received in the trailer. */
  public void trailer(String value) {
    if (!ChecksumMath.isValid(algorithm, value)) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "Value for " + algorithm.header() + " trailing header is invalid.");
    }
    trailing = value;
  }

  /**
   * Completes the computation at the end of the body. Fails with IncompleteBody,
   * XAmzContentSHA256Mismatch or BadDigest, and with MalformedTrailerError if a declared trailer is
   * missing.
   */
  public Computed finish() {
    if (expected.length().isPresent() && length != expected.length().getAsLong()) {
      throw new S3Exception(S3Error.IncompleteBody);
    }
    var raw = checksum.finish();
    checkSha256(raw);
    var md5Raw = md5 != null ? md5.finish() : algorithm == ChecksumAlgorithm.MD5 ? raw : null;
    checkMd5(md5Raw);
    var value = Base64.getEncoder().encodeToString(raw);
    checkDeclared(value);
    return new Computed(
        length,
        new Checksum(algorithm, Checksum.Type.FULL_OBJECT, value),
        Optional.ofNullable(md5Raw).map(HexFormat.of()::formatHex));
  }

  private void checkSha256(byte[] checksumRaw) {
    if (expected.sha256Hex().isPresent()) {
      var computed = HexFormat.of().formatHex(sha256 == null ? checksumRaw : sha256.finish());
      if (!computed.equals(expected.sha256Hex().get())) {
        throw new S3Exception(S3Error.XAmzContentSHA256Mismatch);
      }
    }
  }

  private void checkMd5(byte @Nullable [] computed) {
    var declared = expected.declared().md5Base64();
    if (declared.isPresent()
        && computed != null
        && !Base64.getEncoder().encodeToString(computed).equals(declared.get())) {
      throw new S3Exception(
          S3Error.BadDigest, "The Content-MD5 you specified did not match what we received.");
    }
  }

  private void checkDeclared(String computed) {
    if (expected.declared().trailer().isPresent() && trailing == null) {
      throw new S3Exception(S3Error.MalformedTrailerError);
    }
    var declared = expected.declared().value().orElse(trailing);
    if (declared != null && !declared.equals(computed)) {
      throw new S3Exception(
          S3Error.BadDigest,
          "The " + algorithm + " you specified did not match the calculated checksum.");
    }
  }
}
