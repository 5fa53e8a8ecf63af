package coffer.node.peer.tls;

import coffer.stage.Reason;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate chain and key that an operator keeps in two files, and that another program
 * renews. The last sound pair stays in use, also when the node restarts within its process.
 * Thread-safe.
 */
public final class OperatorCertificate {
  /** The pause between two calls of {@link #refresh}. */
  public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(OperatorCertificate.class);

  private static final Duration NOTICE_MAX = Duration.ofDays(14);

  /** certbot and cert-manager renew when a third of the life is left. */
  private static final int NOTICE_DIVISOR = 4;

  private final Path chainFile;
  private final Path keyFile;
  private volatile @Nullable ReloadingKeyManager keys;
  private volatile CertificateState state = CertificateState.SOUND;
  private @Nullable PemIdentity inUse;
  private @Nullable Look before;
  private Optional<String> refusal = Optional.empty();

  /** What the files held at one time. */
  private sealed interface Look {}

  private record Read(PemIdentity pem) implements Look {}

  private record Unreadable(String cause) implements Look {}

  /** Reads nothing yet: commands that only need the other settings may lack the permission. */
  public OperatorCertificate(Path chainFile, Path keyFile) {
    this.chainFile = chainFile;
    this.keyFile = keyFile;
  }

  /**
   * Reads the files, unless a certificate is in use already.
   *
   * @throws TlsException with the cause in one line, if they cannot be used now
   */
  public synchronized void open(Instant now) {
    if (keys == null) {
      var pem = PemIdentity.read(chainFile, keyFile);
      keys = new ReloadingKeyManager("operator", valid(pem, now));
      inUse = pem;
      state = stateAt(now);
    }
  }

  /**
   * Takes over a renewal. Only what two calls in a row have found counts: key and chain change one
   * after the other, and a chain may be seen half written. Blocks.
   */
  public synchronized void refresh(Instant now) {
    var look = look();
    if (look.equals(before)) {
      var cause =
          switch (look) {
            case Read(var pem) -> adopt(pem, now);
            case Unreadable(var why) -> Optional.of(why);
          };
      if (cause.isPresent() && !cause.equals(refusal)) {
        LOG.warn("{}; the certificate in use stays, valid until {}", cause.get(), end());
      }
      refusal = cause;
    }
    before = look;
    state = stateAt(now);
  }

  private Look look() {
    try {
      return new Read(PemIdentity.read(chainFile, keyFile));
    } catch (TlsException unreadable) {
      return new Unreadable(Reason.of(unreadable));
    }
  }

  /** Returns why not, if the pair cannot be used. */
  private Optional<String> adopt(PemIdentity pem, Instant now) {
    if (pem.equals(inUse)) {
      return Optional.empty();
    }
    try {
      keys().exchange(valid(pem, now));
    } catch (TlsException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
    inUse = pem;
    LOG.info("loaded the TLS certificate {}, valid until {}", chainFile, end());
    return Optional.empty();
  }

  private static TlsIdentity valid(PemIdentity pem, Instant now) {
    var identity = pem.parse();
    var from = identity.certificate().getNotBefore().toInstant();
    var until = identity.certificate().getNotAfter().toInstant();
    if (now.isAfter(until)) {
      throw pem.wrongChain("expired at " + until);
    }
    if (now.isBefore(from)) {
      throw pem.wrongChain("is not valid before " + from);
    }
    return identity;
  }

  private CertificateState stateAt(Instant now) {
    var life = Duration.between(certificate().getNotBefore().toInstant(), end());
    var notice = Collections.min(List.of(NOTICE_MAX, life.dividedBy(NOTICE_DIVISOR)));
    boolean expired = now.isAfter(end());
    return new CertificateState(
        refusal.isPresent(), !expired && now.isAfter(end().minus(notice)), expired);
  }

  /** As of the last {@link #refresh}. Never blocks. */
  public CertificateState state() {
    return state;
  }

  /** The end of the certificate in use. */
  public Instant end() {
    return certificate().getNotAfter().toInstant();
  }

  /**
   * A host that clients accept the certificate in use for: the preferred one if it is named, or if
   * only wildcards are.
   */
  public String host(String preferred) {
    try {
      var names =
          Objects.requireNonNullElse(certificate().getSubjectAlternativeNames(), List.<List<?>>of())
              .stream()
              .filter(
                  name ->
                      name.getFirst().equals(GeneralName.dNSName)
                          || name.getFirst().equals(GeneralName.iPAddress))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
      return names.contains(preferred)
          ? preferred
          : names.stream().filter(name -> name.matches("[^*:]+")).findFirst().orElse(preferred);
    } catch (CertificateParsingException malformed) {
      return preferred;
    }
  }

  X509Certificate certificate() {
    return keys().newest().certificate();
  }

  ReloadingKeyManager keys() {
    return Objects.requireNonNull(keys, "the certificate is not open");
  }
}
