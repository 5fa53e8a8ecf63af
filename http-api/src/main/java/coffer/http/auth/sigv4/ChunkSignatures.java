package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.checksum.Hashes;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * The verifier of the chunk signatures of an aws-chunked body. Each signature covers the previous
 * one, so that chunks cannot be dropped, repeated or reordered. See the AWS pages "Transferring
 * Payload in Multiple Chunks" and "Including Trailing Headers". Not thread-safe.
 */
public final class ChunkSignatures {
  private static final String EMPTY_HASH = Crypto.sha256Hex(new byte[0]);

  private final PayloadSigning.SignedChunks signing;
  private final MessageDigest chunk = Hashes.sha256();
  private String previous;

  public ChunkSignatures(PayloadSigning.SignedChunks signing) {
    this.signing = signing;
    this.previous = signing.seedSignature();
  }

  /** Adds bytes of the current chunk. */
  public void update(byte[] bytes, int offset, int length) {
    chunk.update(bytes, offset, length);
  }

  /** Verifies the signature at the end of the current chunk; fails with SignatureDoesNotMatch. */
  public void verifyChunk(String signature) {
    var hash = HexFormat.of().formatHex(chunk.digest());
    verify("AWS4-HMAC-SHA256-PAYLOAD\n" + context() + EMPTY_HASH + "\n" + hash, signature);
  }

  /**
   * Verifies the signature of the trailer, which follows the empty chunk; fails with
   * SignatureDoesNotMatch.
   *
   * @param lines {@code name:value\n} for each trailing header, in order
   */
  public void verifyTrailer(String lines, String signature) {
    verify("AWS4-HMAC-SHA256-TRAILER\n" + context() + Crypto.sha256Hex(lines), signature);
  }

  private String context() {
    return signing.date() + "\n" + signing.scope() + "\n" + previous + "\n";
  }

  private void verify(String toSign, String signature) {
    if (!Crypto.same(Crypto.hmacHex(signing.signingKey(), toSign), signature)) {
      throw new S3Exception(S3Error.SignatureDoesNotMatch);
    }
    previous = signature;
  }
}
