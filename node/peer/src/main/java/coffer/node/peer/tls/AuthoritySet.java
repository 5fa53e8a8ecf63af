package coffer.node.peer.tls;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The one or two authorities of a node with their keys, and the steps of a rotation. Each step can
 * be repeated, and throws {@link TlsException} if it does not fit the present phase. Immutable.
 */
final class AuthoritySet {
  private static final byte VERSION = 2;

  private final List<TlsIdentity> authorities;
  private final List<X509Certificate> certificates;
  private final AuthorityState state;

  /** Creates a set whose first authority signs. */
  AuthoritySet(List<TlsIdentity> authorities) {
    this.authorities = List.copyOf(authorities);
    certificates = authorities.stream().map(TlsIdentity::certificate).toList();
    state =
        new AuthorityState(
            AuthorityInfo.of(certificates.getFirst()),
            certificates.size() > 1 ? AuthorityInfo.of(certificates.getLast()) : null);
  }

  TlsIdentity signing() {
    return authorities.getFirst();
  }

  TlsIdentity newest() {
    return state.phase() == AuthorityState.Phase.PREPARED ? authorities.getLast() : signing();
  }

  List<X509Certificate> certificates() {
    return certificates;
  }

  AuthorityState state() {
    return state;
  }

  AuthoritySet prepare(TlsIdentity successor) {
    if (newest().certificate().equals(successor.certificate())) {
      return this;
    }
    if (state.phase() != AuthorityState.Phase.STABLE) {
      throw new TlsException("another rotation of the certificate authority is in progress");
    }
    if (AuthorityInfo.of(successor.certificate()).generation() <= state.signing().generation()) {
      throw new TlsException("the offered certificate authority is not newer than the one in use");
    }
    return new AuthoritySet(List.of(signing(), successor));
  }

  AuthoritySet switchTo(String fingerprint) {
    if (!state.newest().fingerprint().equals(fingerprint)) {
      throw new TlsException("the node is not prepared for certificate authority " + fingerprint);
    }
    return state.phase() == AuthorityState.Phase.PREPARED
        ? new AuthoritySet(authorities.reversed())
        : this;
  }

  AuthoritySet retireBefore(String fingerprint) {
    if (!state.signing().fingerprint().equals(fingerprint)) {
      throw new TlsException("the node has not switched to certificate authority " + fingerprint);
    }
    return state.phase() == AuthorityState.Phase.SWITCHED
        ? new AuthoritySet(List.of(signing()))
        : this;
  }

  /** Whether the bytes come from {@link #encode}. A key in PKCS#8 begins with another byte. */
  static boolean isEncoded(byte[] bytes) {
    return bytes[0] == VERSION;
  }

  /** Returns the certificates and the private keys in plaintext; the caller clears them. */
  byte[] encode() {
    var fields = new ArrayList<byte[]>();
    for (var authority : authorities) {
      fields.add(Pem.der(authority.certificate()));
      fields.add(authority.key().getEncoded());
    }
    var out = ByteBuffer.allocate(2 + fields.stream().mapToInt(field -> 2 + field.length).sum());
    out.put(VERSION).put((byte) authorities.size());
    for (var field : fields) {
      out.putShort((short) field.length).put(field);
      Arrays.fill(field, (byte) 0);
    }
    return out.array();
  }

  static AuthoritySet decode(byte[] bytes) throws GeneralSecurityException {
    try {
      var in = ByteBuffer.wrap(bytes);
      int count = in.get() == VERSION ? in.get() : 0;
      if (count < 1 || count > 2) {
        throw new CertificateException("the authorities are in an unknown format");
      }
      var authorities = new ArrayList<TlsIdentity>();
      while (authorities.size() < count) {
        var chain = Pem.readCertificates(field(in));
        authorities.add(new TlsIdentity(IdentityFiles.privateKey(field(in)), chain));
      }
      return new AuthoritySet(authorities);
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      throw new CertificateException("the authorities are malformed", malformed);
    }
  }

  private static byte[] field(ByteBuffer in) {
    var field = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(field);
    return field;
  }
}
