package coffer.node.peer.tls;

import coffer.kms.rootkey.RootKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * The certificate authority of a cluster: EC P-256, created at the first start, with its private
 * key wrapped by the root key. It issues the certificates of the nodes, and that of the S3
 * endpoint, for clients that trust {@code ca.pem} (for the AWS CLI and SDKs: {@code
 * AWS_CA_BUNDLE}).
 *
 * <p>Certificates are valid for 90 days, and are renewed on request when less than a third of that
 * is left, or when their names have changed. Every node has the authority, so that it can renew its
 * own certificate while others are down. Safe for use by several threads.
 */
public final class ClusterAuthority {
  static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
  static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);

  /** Tolerance for clients whose clock is behind. */
  static final Duration BACKDATED = Duration.ofMinutes(10);

  private static final int CERTIFICATE_BYTES_MAX = 64 * 1024;
  private static final String AUTHORITY = "ca";
  private static final String ENDPOINT = "endpoint";

  /**
   * Names that every endpoint certificate includes. OpenSSL, and thus Python's clients, reject
   * wildcards directly under a top-level name, so there is {@code bucket.s3.localhost} for them.
   */
  private static final List<String> LOCAL_HOSTS =
      List.of("localhost", "s3.localhost", "127.0.0.1", "::1");

  private static final KeyPurposeId[] SERVER = {KeyPurposeId.id_kp_serverAuth};
  private static final KeyPurposeId[] SERVER_AND_CLIENT = {
    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
  };

  private final IdentityFiles files;
  private final TlsIdentity authority;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();

  private ClusterAuthority(IdentityFiles files, TlsIdentity authority, Clock clock) {
    this.files = files;
    this.authority = authority;
    this.clock = clock;
  }

  /**
   * Opens the authority of a folder, or creates it.
   *
   * @param folder may be absent; holds {@code ca.pem}, {@code ca.key} and the issued certificates
   * @throws TlsException when the authority is damaged or expired, or belongs to another root key
   */
  public static ClusterAuthority open(Path folder, RootKey rootKey, Clock clock) {
    IdentityFiles files = new IdentityFiles(folder, rootKey);
    Instant now = clock.instant();
    TlsIdentity authority = files.read(AUTHORITY).orElseGet(() -> create(files, now));
    files.force();
    if (!now.isBefore(authority.certificate().getNotAfter().toInstant())) {
      throw new TlsException(
          "the authority in "
              + files.chainFile(AUTHORITY)
              + " has expired: move it to another folder");
    }
    return new ClusterAuthority(files, authority, clock);
  }

  private static TlsIdentity create(IdentityFiles files, Instant now) {
    SecureRandom random = new SecureRandom();
    KeyPair keys = CertificateBuilder.newKeyPair(random);
    byte[] id = new byte[4];
    random.nextBytes(id);
    X509Certificate certificate =
        CertificateBuilder.authority(
            "Coffer authority " + HexFormat.of().formatHex(id),
            keys,
            now.minus(BACKDATED),
            now.plus(AUTHORITY_LIFE),
            random);
    TlsIdentity authority = new TlsIdentity(keys.getPrivate(), List.of(certificate));
    files.write(AUTHORITY, authority);
    return authority;
  }

  /**
   * Stores and opens the authority of a cluster that this node joins; may be repeated.
   *
   * @param key in PKCS#8, as returned by {@link #exportKey}; the caller clears it
   * @throws TlsException when the key does not match the certificate, or the folder has another
   *     authority
   */
  public static ClusterAuthority adopt(
      Path folder, RootKey rootKey, X509Certificate certificate, byte[] key, Clock clock) {
    var authority = new TlsIdentity(AuthorityKey.of(certificate, key), List.of(certificate));
    var files = new IdentityFiles(folder, rootKey);
    var there = files.read(AUTHORITY);
    if (there.isPresent() && !there.get().certificate().equals(certificate)) {
      throw new TlsException(files.chainFile(AUTHORITY) + " is the authority of another cluster");
    }
    if (there.isEmpty()) {
      files.write(AUTHORITY, authority);
    }
    return open(folder, rootKey, clock);
  }

  /**
   * The certificate of a folder's authority, for clients; empty when there is none, or this user
   * may not read it.
   */
  public static Optional<X509Certificate> certificateIn(Path folder) {
    Path file = folder.resolve(AUTHORITY + ".pem");
    if (!Files.isReadable(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Pem.readCertificates(in.readNBytes(CERTIFICATE_BYTES_MAX)).stream().findFirst();
    } catch (IOException | CertificateException e) {
      throw new TlsException(file + " is no certificate", e);
    }
  }

  /** The authority's private key in PKCS#8, for a joining node; the caller clears it. */
  public byte[] exportKey() {
    return authority.key().getEncoded();
  }

  public X509Certificate certificate() {
    return authority.certificate();
  }

  /** The authority's certificate in PEM, which is public and meant for clients. */
  public Path certificateFile() {
    return files.chainFile(AUTHORITY);
  }

  /**
   * Returns the identity of the S3 endpoint.
   *
   * @param hosts addresses, and DNS names, each of which is also certified with a {@code *.}
   *     wildcard; {@code localhost} and its addresses are added
   * @throws IllegalArgumentException for an invalid host
   */
  public TlsIdentity endpoint(Collection<String> hosts) {
    Set<SubjectName> names = SubjectName.withWildcards(hosts);
    names.addAll(SubjectName.withWildcards(LOCAL_HOSTS));
    return current(ENDPOINT, "Coffer endpoint", names, SERVER);
  }

  /**
   * Returns the identity of a node, as server and client of other nodes.
   *
   * @param hosts the addresses or DNS names that peers dial
   */
  public TlsIdentity node(NodeName node, Collection<String> hosts) {
    Set<SubjectName> names = new TreeSet<>();
    hosts.forEach(host -> names.add(SubjectName.host(host)));
    names.add(SubjectName.uri(node.uri()));
    String commonName = "Coffer node " + node.node();
    return current("node-" + node.node(), commonName, names, SERVER_AND_CLIENT);
  }

  private synchronized TlsIdentity current(
      String file, String commonName, Set<SubjectName> names, KeyPurposeId[] purposes) {
    Instant now = clock.instant();
    return files
        .read(file)
        .filter(identity -> !identity.renewalDue(now))
        .filter(identity -> identity.chain().getLast().equals(certificate()))
        .filter(identity -> SubjectName.of(identity.certificate()).equals(names))
        .orElseGet(() -> issue(file, commonName, names, purposes, now));
  }

  private TlsIdentity issue(
      String file,
      String commonName,
      Set<SubjectName> names,
      KeyPurposeId[] purposes,
      Instant now) {
    KeyPair keys = CertificateBuilder.newKeyPair(random);
    Instant authorityEnd = certificate().getNotAfter().toInstant();
    Instant end = now.plus(CERTIFICATE_LIFE);
    X509Certificate certificate =
        CertificateBuilder.issue(
            authority,
            commonName,
            keys.getPublic(),
            names,
            purposes,
            now.minus(BACKDATED),
            end.isBefore(authorityEnd) ? end : authorityEnd,
            random);
    TlsIdentity identity = new TlsIdentity(keys.getPrivate(), List.of(certificate, certificate()));
    files.write(file, identity);
    return identity;
  }
}
