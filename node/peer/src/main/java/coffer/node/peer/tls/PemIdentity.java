package coffer.node.peer.tls;

import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * The text of a certificate chain and its key, as certbot, cert-manager and OpenSSL write them. The
 * key is in PKCS#8, PKCS#1 or SEC1, and one file may hold both. Messages name the file and the
 * cause, and nothing of its content.
 */
record PemIdentity(Path chainFile, String chainText, Path keyFile, String keyText) {
  private static final int FILE_BYTES_MAX = 1 << 20;
  private static final int RSA_BITS_MIN = 2048;
  private static final List<ASN1Encodable> CURVES =
      List.of(
          SECObjectIdentifiers.secp256r1,
          SECObjectIdentifiers.secp384r1,
          SECObjectIdentifiers.secp521r1);

  /**
   * Follows links anew, since a renewal swaps them.
   *
   * @throws TlsException if a file cannot be read
   */
  static PemIdentity read(Path chainFile, Path keyFile) {
    return new PemIdentity(
        chainFile, text("certificate", chainFile), keyFile, text("key", keyFile));
  }

  private static String text(String kind, Path file) {
    try {
      var found = Files.readAttributes(file, BasicFileAttributes.class);
      if (!found.isRegularFile() || found.size() > FILE_BYTES_MAX) {
        throw refusal(kind, file, found.isRegularFile() ? "is over 1 MiB" : "is not a file");
      }
      try (InputStream in = Files.newInputStream(file)) {
        return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.ISO_8859_1);
      }
    } catch (NoSuchFileException absent) {
      throw refusal(kind, file, "does not exist");
    } catch (AccessDeniedException closed) {
      throw refusal(kind, file, "cannot be read by the user " + System.getProperty("user.name"));
    } catch (IOException failed) {
      throw refusal(kind, file, "cannot be read: " + Reason.of(failed));
    }
  }

  /**
   * @throws TlsException unless a server could prove this identity, whatever the date
   */
  TlsIdentity parse() {
    var chain = chain();
    var encoded = key();
    var leaf = chain.getFirst();
    var key = keyOf(leaf, encoded);
    if (key.isEmpty()) {
      if (chain.stream().skip(1).anyMatch(other -> keyOf(other, encoded).isPresent())) {
        throw wrongChain("has the wrong order: the server's own certificate must be the first");
      }
      throw signatureOf(leaf).isEmpty()
          ? wrongChain(
              "needs a key of RSA with 2048 bits or more, of P-256, P-384 or P-521, or of Ed25519")
          : wrongKey("is not the key of the certificate in " + chainFile);
    }
    requireServer(leaf);
    return new TlsIdentity(key.get(), chain);
  }

  private List<X509Certificate> chain() {
    var chain = new ArrayList<X509Certificate>();
    try {
      for (var block : blocks("certificate", chainFile, chainText)) {
        if (block instanceof X509CertificateHolder certificate) {
          chain.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
      }
    } catch (CertificateException malformed) {
      throw wrongChain("has a malformed certificate");
    }
    if (chain.isEmpty()) {
      throw wrongChain("has no certificate in PEM: expected -----BEGIN CERTIFICATE-----");
    }
    return chain;
  }

  private PrivateKeyInfo key() {
    var keys = new ArrayList<PrivateKeyInfo>();
    for (var block : blocks("key", keyFile, keyText)) {
      if (block instanceof PrivateKeyInfo key) {
        keys.add(key);
      } else if (block instanceof PEMKeyPair pair) {
        keys.add(pair.getPrivateKeyInfo());
      } else if (block instanceof PEMEncryptedKeyPair
          || block instanceof PKCS8EncryptedPrivateKeyInfo) {
        throw wrongKey("is encrypted: \"openssl pkey\" writes it without its passphrase");
      }
    }
    if (keys.size() != 1) {
      throw wrongKey(
          keys.isEmpty()
              ? "has no private key in PEM: expected -----BEGIN PRIVATE KEY-----"
              : "has several private keys");
    }
    return keys.getFirst();
  }

  private static List<Object> blocks(String kind, Path file, String text) {
    // PEM is ASCII: the rest are byte order marks, the zeros of UTF-16 and what editors insert.
    var lines =
        text.replaceAll("[^\\p{Print}\\r\\n]", "")
            .replace("----------BEGIN", "-----\n-----BEGIN")
            // Files that also serve a proxy may have these, which the parser does not know.
            .replaceAll("-----BEGIN DH PARAMETERS-----[^-]*-----END DH PARAMETERS-----", "")
            .lines()
            .map(String::strip)
            .collect(Collectors.joining("\n"));
    var blocks = new ArrayList<Object>();
    try (var parser = new PEMParser(new StringReader(lines))) {
      for (var block = parser.readObject(); block != null; block = parser.readObject()) {
        blocks.add(block);
      }
    } catch (IOException | RuntimeException malformed) {
      // Without the cause, which may quote the key.
      throw refusal(kind, file, "has a PEM block that is cut off, damaged or of an unknown kind");
    }
    return blocks;
  }

  /** The key, if the certificate verifies what it signs. */
  private static Optional<PrivateKey> keyOf(X509Certificate certificate, PrivateKeyInfo encoded) {
    var algorithm = signatureOf(certificate);
    if (algorithm.isEmpty()) {
      return Optional.empty();
    }
    try {
      var key =
          KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(encoded.getEncoded()));
      var signer = Signature.getInstance(algorithm.get());
      signer.initSign(key);
      signer.update(certificate.getEncoded());
      var verifier = Signature.getInstance(algorithm.get());
      verifier.initVerify(certificate.getPublicKey());
      verifier.update(certificate.getEncoded());
      return verifier.verify(signer.sign()) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException | IOException ofAnotherKind) {
      return Optional.empty();
    }
  }

  /** Empty for keys that TLS clients do not accept. */
  private static Optional<String> signatureOf(X509Certificate certificate) {
    return switch (certificate.getPublicKey()) {
      case RSAPublicKey rsa
          when rsa.getAlgorithm().equals("RSA") && rsa.getModulus().bitLength() >= RSA_BITS_MIN ->
          Optional.of("SHA256withRSA");
      case ECPublicKey ec when CURVES.contains(curveOf(ec)) -> Optional.of("SHA256withECDSA");
      case EdECPublicKey edwards -> Optional.of("EdDSA");
      default -> Optional.empty();
    };
  }

  private static ASN1Encodable curveOf(ECPublicKey key) {
    return SubjectPublicKeyInfo.getInstance(key.getEncoded()).getAlgorithm().getParameters();
  }

  private void requireServer(X509Certificate leaf) {
    try {
      var purposes = leaf.getExtendedKeyUsage();
      if (purposes != null
          && !purposes.contains(KeyPurposeId.id_kp_serverAuth.getId())
          && !purposes.contains(KeyPurposeId.anyExtendedKeyUsage.getId())) {
        throw wrongChain("is not for servers: its extended key usage lacks serverAuth");
      }
    } catch (CertificateException malformed) {
      throw wrongChain("has a malformed certificate");
    }
  }

  TlsException wrongChain(String cause) {
    return refusal("certificate", chainFile, cause);
  }

  private TlsException wrongKey(String cause) {
    return refusal("key", keyFile, cause);
  }

  private static TlsException refusal(String kind, Path file, String cause) {
    return new TlsException("the TLS " + kind + " " + file + " " + cause);
  }

  @Override
  public String toString() {
    return "PemIdentity[" + chainFile + ", " + keyFile + "]";
  }
}
