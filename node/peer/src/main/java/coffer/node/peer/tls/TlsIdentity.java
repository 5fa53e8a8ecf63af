package coffer.node.peer.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A certificate chain with its private key, which is never printed.
 *
 * @param chain the own certificate first, then those of its issuers
 */
public record TlsIdentity(PrivateKey key, List<X509Certificate> chain) {
  /** Renewed when less than this fraction of its life is left. */
  private static final int RENEWAL_DIVISOR = 3;

  public TlsIdentity {
    chain = List.copyOf(chain);
    if (chain.isEmpty()) {
      throw new IllegalArgumentException("an identity needs a certificate");
    }
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Whether less than a third of its life is left, or a clock that was ahead has dated it. */
  public boolean renewalDue(Instant now) {
    Instant from = certificate().getNotBefore().toInstant();
    Instant until = certificate().getNotAfter().toInstant();
    Duration lastThird = Duration.between(from, until).dividedBy(RENEWAL_DIVISOR);
    return now.isBefore(from) || now.isAfter(until.minus(lastThird));
  }

  @Override
  public String toString() {
    return "TlsIdentity[" + certificate().getSubjectX500Principal() + "]";
  }
}
