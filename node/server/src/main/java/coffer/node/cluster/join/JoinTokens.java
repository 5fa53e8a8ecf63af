package coffer.node.cluster.join;

import coffer.kms.mac.HmacSha256;
import coffer.kms.rootkey.RootKey;
import coffer.node.peer.tls.ClusterAuthority;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;

/**
 * The creation and verification of join tokens. No node stores issued tokens: the proof is
 * HMAC-SHA256, under the join secret, over {@code u16 length, cluster id, u64 expiry}. The join
 * secret changes with the root key and with the certificate authority.
 */
public final class JoinTokens {
  private static final String PURPOSE = "coffer/join-token/v1";

  private JoinTokens() {}

  /** The result of a verification. */
  enum Verdict {
    GOOD,
    WRONG,
    EXPIRED
  }

  /**
   * Creates the text of a token.
   *
   * @param authority the cluster's, which the joining node will require
   */
  public static String make(
      RootKey rootKey,
      String clusterId,
      ClusterAuthority authority,
      Duration validity,
      Clock clock) {
    long expiry = clock.instant().plus(validity).getEpochSecond();
    var proof =
        ByteBuffer.allocate(JoinToken.PROOF_BYTES)
            .putLong(expiry)
            .put(mac(rootKey, authority, clusterId, expiry))
            .array();
    return new JoinToken(proof, JoinToken.hash(authority.certificate())).text();
  }

  static Verdict check(
      RootKey rootKey, String clusterId, ClusterAuthority authority, byte[] proof, Clock clock) {
    long expiry = JoinToken.expirySeconds(proof);
    if (!MessageDigest.isEqual(mac(rootKey, authority, clusterId, expiry), JoinToken.mac(proof))) {
      return Verdict.WRONG;
    }
    return clock.instant().getEpochSecond() < expiry ? Verdict.GOOD : Verdict.EXPIRED;
  }

  /** With a store's first authority, the secret is that of releases that cannot rotate it. */
  private static byte[] joinSecret(RootKey rootKey, ClusterAuthority authority) {
    var derived = rootKey.derive(PURPOSE, JoinToken.MAC_BYTES);
    if (authority.state().signing().generation() == 1) {
      return derived;
    }
    var authorityKey = authority.exportKey();
    try {
      return HmacSha256.of(derived, authorityKey);
    } finally {
      Arrays.fill(derived, (byte) 0);
      Arrays.fill(authorityKey, (byte) 0);
    }
  }

  private static byte[] mac(
      RootKey rootKey, ClusterAuthority authority, String clusterId, long expiry) {
    var key = joinSecret(rootKey, authority);
    try {
      var id = clusterId.getBytes(StandardCharsets.UTF_8);
      return HmacSha256.of(
          key,
          ByteBuffer.allocate(2 + id.length).putShort((short) id.length).put(id).array(),
          ByteBuffer.allocate(8).putLong(expiry).array());
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }
}
