package coffer.node.cli.doctor;

import coffer.kms.stage.Reason;
import coffer.node.peer.tls.OperatorCertificate;
import coffer.node.peer.tls.TlsException;
import java.time.Instant;

/** The check of the operator's certificate and key, as a start would read them. */
final class CertificateChecks {
  private static final String SUBJECT = "certificate";

  private CertificateChecks() {}

  static Finding of(OperatorCertificate certificate, Instant now) {
    try {
      certificate.open(now);
    } catch (TlsException unusable) {
      return Finding.problem(SUBJECT, Reason.of(unusable));
    }
    return certificate.state().expiring()
        ? Finding.warning(SUBJECT, "it expires at " + certificate.end() + ": renew it")
        : Finding.ok(SUBJECT, "valid until " + certificate.end());
  }
}
