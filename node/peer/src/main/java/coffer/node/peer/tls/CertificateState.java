package coffer.node.peer.tls;

/**
 * How an {@link OperatorCertificate} stands; exchanged between nodes as JSON.
 *
 * @param refused whether the files hold something that cannot be used, so that a start would fail
 * @param expiring whether the certificate in use should have been renewed by now, and is still
 *     valid
 */
public record CertificateState(boolean refused, boolean expiring, boolean expired) {
  /** Also that of a node without such a certificate. */
  public static final CertificateState SOUND = new CertificateState(false, false, false);
}
