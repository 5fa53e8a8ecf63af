package coffer.node.cli.doctor;

import coffer.node.peer.tls.AuthorityInfo;
import coffer.node.peer.tls.OperatorCertificate;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import java.time.Instant;

/** The checks of the operator's certificate and key, and of the built-in authority. */
final class CertificateChecks {
  private static final String SUBJECT = "certificate";

  private CertificateChecks() {}

  static Finding ofAuthority(AuthorityInfo authority, Instant now) {
    var subject = "certificate authority";
    if (!authority.validAt(now)) {
      return Finding.problem(
          subject,
          authority.validity()
              + ": check the clock, or start the node and run coffer authority rotate --force");
    }
    return authority.expiresSoon(now)
        ? Finding.warning(subject, authority.validity() + ": run coffer authority rotate")
        : Finding.ok(subject, authority.validity());
  }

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
