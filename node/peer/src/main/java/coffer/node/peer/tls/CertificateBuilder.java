package coffer.node.peer.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX500NameUtil;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The issuing of X.509 certificates (RFC 5280) for EC P-256 keys, signed with ECDSA and SHA-256.
 *
 * <p>As a subclass of one from a signed jar, it stays out of the ahead-of-time cache. A cached
 * class that needs BouncyCastle's types to be verified makes every start check those jars'
 * signatures.
 */
final class CertificateBuilder extends JcaX509v3CertificateBuilder {
  private static final String CURVE = "secp256r1";
  private static final String SIGNATURE = "SHA256withECDSA";
  private static final String PROVIDER = "SunEC";
  private static final int SERIAL_BITS = 127;

  private CertificateBuilder(
      X500Name issuer,
      X500Name subject,
      PublicKey key,
      Instant from,
      Instant until,
      SecureRandom random) {
    super(issuer, serial(random), Date.from(from), Date.from(until), subject, key);
  }

  static KeyPair newKeyPair(SecureRandom random) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", PROVIDER);
      generator.initialize(new ECGenParameterSpec(CURVE), random);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new TlsException("the JDK lacks EC P-256", e);
    }
  }

  /** Creates a self-signed authority that may sign end-entity certificates only. */
  static X509Certificate authority(
      String commonName, KeyPair keys, Instant from, Instant until, SecureRandom random) {
    X500Name name = name(commonName);
    var builder = new CertificateBuilder(name, name, keys.getPublic(), from, until, random);
    try {
      builder
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
          .addExtension(
              Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
          .addExtension(
              Extension.subjectKeyIdentifier,
              false,
              new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
      return builder.sign(keys.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new TlsException("cannot create the authority's certificate", e);
    }
  }

  /**
   * Issues an end-entity certificate.
   *
   * @param purposes such as {@link KeyPurposeId#id_kp_serverAuth}
   */
  static X509Certificate issue(
      TlsIdentity authority,
      String commonName,
      PublicKey key,
      Collection<SubjectName> names,
      KeyPurposeId[] purposes,
      Instant from,
      Instant until,
      SecureRandom random) {
    var issuer = JcaX500NameUtil.getSubject(authority.certificate());
    var builder = new CertificateBuilder(issuer, name(commonName), key, from, until, random);
    GeneralName[] subjects =
        names.stream().map(SubjectName::toGeneralName).toArray(GeneralName[]::new);
    try {
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      builder
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
          .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
          .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
          .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(subjects))
          .addExtension(
              Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key))
          .addExtension(
              Extension.authorityKeyIdentifier,
              false,
              identifiers.createAuthorityKeyIdentifier(authority.certificate()));
      return builder.sign(authority.key());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new TlsException("cannot create a certificate", e);
    }
  }

  private X509Certificate sign(PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    var signer = new JcaContentSignerBuilder(SIGNATURE).setProvider(PROVIDER).build(key);
    return new JcaX509CertificateConverter().getCertificate(build(signer));
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder(BCStyle.INSTANCE)
        .addRDN(BCStyle.O, "Coffer")
        .addRDN(BCStyle.CN, commonName)
        .build();
  }

  /** RFC 5280, 4.1.2.2: positive, at most 20 bytes. */
  private static BigInteger serial(SecureRandom random) {
    return new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
  }
}
