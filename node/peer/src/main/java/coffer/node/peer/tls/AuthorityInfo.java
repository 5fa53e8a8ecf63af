package coffer.node.peer.tls;

import coffer.store.checksum.Hashes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The public facts about a certificate authority, all taken from its certificate.
 *
 * @param fingerprint SHA-256 of the certificate, in hex
 * @param generation 1 for a store's first authority, and one more after each rotation
 * @param rootKey the fingerprint of the root key under which it was created; empty in generation 1
 * @param notBefore in milliseconds since 1970, as is {@code notAfter}
 */
public record AuthorityInfo(
    String fingerprint, int generation, String rootKey, long notBefore, long notAfter) {
  /** Clients may need months to get a new certificate, so the warning comes early. */
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(180);

  private static final Pattern SUCCESSOR = Pattern.compile(" no\\. (\\d{1,9}) key ([0-9a-f]+)");

  public static AuthorityInfo of(X509Certificate certificate) {
    var name = SUCCESSOR.matcher(certificate.getSubjectX500Principal().getName());
    boolean isSuccessor = name.find();
    return new AuthorityInfo(
        HexFormat.of().formatHex(Hashes.sha256().digest(Pem.der(certificate))),
        isSuccessor ? Integer.parseInt(name.group(1)) : 1,
        isSuccessor ? name.group(2) : "",
        certificate.getNotBefore().toInstant().toEpochMilli(),
        certificate.getNotAfter().toInstant().toEpochMilli());
  }

  /** The end of the common name of the authority that follows this one. */
  String successorSuffix(String rootKeyFingerprint) {
    return " no. " + (generation + 1) + " key " + rootKeyFingerprint;
  }

  public boolean validAt(Instant now) {
    return now.toEpochMilli() >= notBefore && now.toEpochMilli() < notAfter;
  }

  /** Whether it is still valid, but should be replaced. */
  public boolean expiresSoon(Instant now) {
    return validAt(now) && !validAt(now.plus(EXPIRY_NOTICE));
  }

  /** Its period of validity as a phrase. */
  public String validity() {
    return "valid from "
        + Instant.ofEpochMilli(notBefore)
        + " until "
        + Instant.ofEpochMilli(notAfter);
  }
}
