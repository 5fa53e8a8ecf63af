package coffer.node.cluster.join;

import coffer.node.peer.Member;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a joining node. Contains secrets: {@link #clear} it once they are stored.
 *
 * @param authority the cluster's
 * @param authorityKey its private key in PKCS#8
 * @param rootCredentials present if Coffer generated them
 * @param members the present members of the cluster
 */
public record JoinReply(
    X509Certificate authority,
    byte[] authorityKey,
    RootKeyShare rootKey,
    Optional<Credentials> rootCredentials,
    List<Member> members) {
  public JoinReply {
    members = List.copyOf(members);
  }

  public void clear() {
    Arrays.fill(authorityKey, (byte) 0);
    rootKey.clear();
  }

  @Override
  public String toString() {
    return "JoinReply[" + members.size() + " members]";
  }
}
