package coffer.node.peer.tls;

import coffer.kms.rootkey.RootKey;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate authority of a cluster: EC P-256, created at the first start, with its private
 * key wrapped by the root key. It issues the certificates of the nodes, and that of the S3
 * endpoint, for clients that trust {@code ca.pem} (for the AWS CLI and SDKs: {@code
 * AWS_CA_BUNDLE}).
 *
 * <p>Certificates are valid for 90 days, and are renewed on request when less than a third of that
 * is left, or when their names have changed. Every node has the authority, so that it can renew its
 * own certificate while others are down.
 *
 * <p>During a rotation there are two authorities; see {@link AuthorityState}. Nodes do not check
 * the dates of an authority, so a cluster still runs, and can replace it, after it has expired.
 * Safe for use by several threads.
 */
public final class ClusterAuthority {
  static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
  static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);

  /** Tolerance for clients whose clock is behind. */
  static final Duration BACKDATED = Duration.ofMinutes(10);

  /**
   * A clock that is before this time is wrong. An authority is valid from then, and for at least
   * its whole life after it, so that a wrong clock at the first start does not spoil it.
   */
  private static final Instant EARLIEST_TIME = Instant.parse("2026-01-01T00:00:00Z");

  private static final Logger LOG = LoggerFactory.getLogger(ClusterAuthority.class);
  private static final String TRANSFER_PURPOSE = "tls-authority-transfer";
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
  private final RootKey rootKey;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger reconnects = new AtomicInteger();

  /** By file name, the identity that was last returned, whose key is known to match. */
  private final Map<String, TlsIdentity> verified = new HashMap<>();

  private volatile AuthoritySet authorities;

  private ClusterAuthority(
      IdentityFiles files, RootKey rootKey, AuthoritySet authorities, Clock clock) {
    this.files = files;
    this.rootKey = rootKey;
    this.authorities = authorities;
    this.clock = clock;
  }

  /**
   * Opens the authority of a folder, or creates it.
   *
   * @param folder may be absent; holds {@code ca.pem}, {@code ca.key} and the issued certificates
   * @throws TlsException when the authority is damaged, or belongs to another root key
   */
  public static ClusterAuthority open(Path folder, RootKey rootKey, Clock clock) {
    IdentityFiles files = new IdentityFiles(folder, rootKey);
    var authorities =
        files.readAuthorities(AUTHORITY).orElseGet(() -> create(files, clock.instant()));
    files.force();
    return new ClusterAuthority(files, rootKey, authorities, clock);
  }

  private static AuthoritySet create(IdentityFiles files, Instant now) {
    var authority = generate("", now);
    files.write(AUTHORITY, authority);
    return new AuthoritySet(List.of(authority));
  }

  private static TlsIdentity generate(String nameSuffix, Instant now) {
    SecureRandom random = new SecureRandom();
    KeyPair keys = CertificateBuilder.newKeyPair(random);
    byte[] id = new byte[4];
    random.nextBytes(id);
    X509Certificate certificate =
        CertificateBuilder.authority(
            "Coffer authority " + HexFormat.of().formatHex(id) + nameSuffix,
            keys,
            Collections.min(List.of(now.minus(BACKDATED), EARLIEST_TIME)),
            Collections.max(List.of(now, EARLIEST_TIME)).plus(AUTHORITY_LIFE),
            random);
    return new TlsIdentity(keys.getPrivate(), List.of(certificate));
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
    if (files.readAuthorities(AUTHORITY).isEmpty()) {
      files.write(AUTHORITY, authority);
    }
    var opened = open(folder, rootKey, clock);
    if (AuthorityInfo.of(certificate).generation() > opened.state().signing().generation()) {
      // The cluster has rotated its authority since an earlier attempt to join.
      opened.catchUp(certificate, key);
    } else if (!opened.certificate().equals(certificate)) {
      throw new TlsException(files.chainFile(AUTHORITY) + " is the authority of another cluster");
    }
    return opened;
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
    return authorities.signing().key().getEncoded();
  }

  public X509Certificate certificate() {
    return authorities.signing().certificate();
  }

  /** The certificates of the trusted authorities, beginning with the one that signs. */
  List<X509Certificate> trusted() {
    return authorities.certificates();
  }

  public AuthorityState state() {
    return authorities.state();
  }

  /** Registers a listener for each step of a rotation. If it throws, the step is not confirmed. */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Begins a rotation with a newly generated authority. Fails if one is in progress. */
  public void createSuccessor() {
    var suffix = state().signing().successorSuffix(rootKey.shared().fingerprint());
    change(present -> present.prepare(generate(suffix, clock.instant())));
  }

  /** Returns the newest authority for {@link #prepare} on another node, wrapped by the root key. */
  public byte[] exportNewest(String fingerprint) {
    var newest = new AuthoritySet(List.of(authorities.newest()));
    if (!newest.state().signing().fingerprint().equals(fingerprint)) {
      throw new TlsException("the node's newest certificate authority is not " + fingerprint);
    }
    byte[] encoded = newest.encode();
    try {
      return rootKey.wrap(TRANSFER_PURPOSE, encoded);
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }

  /** Trusts the authority from {@link #exportNewest} beside the present one. */
  public void prepare(byte[] wrapped) {
    byte[] encoded = rootKey.unwrapToken(TRANSFER_PURPOSE, wrapped);
    try {
      var successor = AuthoritySet.decode(encoded).signing();
      change(present -> present.prepare(successor));
    } catch (GeneralSecurityException e) {
      throw new TlsException("the offered certificate authority is malformed", e);
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }

  /** Issues certificates from the prepared authority, which all nodes must trust by now. */
  public void switchTo(String fingerprint) {
    change(present -> present.switchTo(fingerprint));
  }

  /**
   * Ends the incoming connections of Raft and Pekko, which never show a new certificate otherwise.
   */
  public void requestReconnect() {
    reconnects.incrementAndGet();
  }

  int reconnects() {
    return reconnects.get();
  }

  /** Deletes the predecessor of the authority to which all nodes have switched. */
  public void retireBefore(String fingerprint) {
    change(present -> present.retireBefore(fingerprint));
  }

  /**
   * Replaces this node's authorities with a later one of its cluster.
   *
   * @param key in PKCS#8; the caller clears it
   */
  public void catchUp(X509Certificate certificate, byte[] key) {
    var later =
        new AuthoritySet(
            List.of(new TlsIdentity(AuthorityKey.of(certificate, key), List.of(certificate))));
    if (later.state().signing().generation() <= state().signing().generation()) {
      throw new TlsException("the offered certificate authority is not newer than the one in use");
    }
    change(_ -> later);
  }

  /** Listeners also hear of a repeated step, since they may have failed the first time. */
  private void change(UnaryOperator<AuthoritySet> step) {
    synchronized (this) {
      var next = step.apply(authorities);
      if (!next.state().equals(state())) {
        files.writeAuthorities(AUTHORITY, next);
        authorities = next;
        var newest = next.state().newest();
        LOG.info(
            "certificate authority {} of generation {}: {}",
            newest.fingerprint(),
            newest.generation(),
            next.state().phase());
      }
    }
    listeners.forEach(Runnable::run);
    publish();
  }

  /** Updates {@code ca.pem}, which a crash may have left behind. Needs the data folder's lock. */
  public synchronized void publish() {
    if (state().newest().generation() > 1) {
      files.publish(AUTHORITY, trusted());
    }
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
    var current =
        readUnlessDamaged(file)
            .filter(identity -> !identity.renewalDue(now))
            .filter(identity -> identity.chain().getLast().equals(certificate()))

            // A crash during a renewal leaves the new key beside the old certificate.
            .filter(
                identity ->
                    identity.equals(verified.get(file))
                        || (isSignedHere(identity.certificate())
                            && AuthorityKey.belongsTo(identity.certificate(), identity.key())))
            .filter(identity -> SubjectName.of(identity.certificate()).equals(names))
            .orElseGet(() -> issue(file, commonName, names, purposes, now));
    verified.put(file, current);
    return current;
  }

  private Optional<TlsIdentity> readUnlessDamaged(String file) {
    try {
      return files.read(file);
    } catch (TlsException damaged) {
      LOG.warn("issuing a new certificate: {}", Reason.of(damaged));
      return Optional.empty();
    }
  }

  /** A certificate with a flipped bit may still be well-formed. */
  private boolean isSignedHere(X509Certificate issued) {
    try {
      issued.verify(certificate().getPublicKey());
      return true;
    } catch (GeneralSecurityException damaged) {
      return false;
    }
  }

  private TlsIdentity issue(
      String file,
      String commonName,
      Set<SubjectName> names,
      KeyPurposeId[] purposes,
      Instant now) {
    KeyPair keys = CertificateBuilder.newKeyPair(random);
    X509Certificate certificate =
        CertificateBuilder.issue(
            authorities.signing(),
            commonName,
            keys.getPublic(),
            names,
            purposes,
            now.minus(BACKDATED),
            now.plus(CERTIFICATE_LIFE),
            random);
    TlsIdentity identity = new TlsIdentity(keys.getPrivate(), List.of(certificate, certificate()));
    files.write(file, identity);
    return identity;
  }
}
