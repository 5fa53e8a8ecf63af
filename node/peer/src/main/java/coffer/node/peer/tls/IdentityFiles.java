package coffer.node.peer.tls;

import coffer.durable.DurableFile;
import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKey;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The storage of TLS identities in a folder: {@code <name>.pem} is the public chain, {@code
 * <name>.key} the private key in PKCS#8, wrapped by the root key. The key is written first, so a
 * chain without a key means damage, and a key without a chain an interrupted write.
 *
 * <p>Once an authority has been rotated, its key file has the certificates too. Each step of a
 * rotation thus replaces one file atomically, and {@code ca.pem} is only a copy for clients.
 */
public final class IdentityFiles {
  private static final int FILE_BYTES_MAX = 64 * 1024;
  private static final String KEY_PURPOSE = "tls-key/";
  private static final String KEY_SUFFIX = ".key";

  private final Path folder;
  private final RootKey rootKey;

  IdentityFiles(Path folder, RootKey rootKey) {
    this.folder = folder;
    this.rootKey = rootKey.alone();
  }

  Path chainFile(String name) {
    return folder.resolve(name + ".pem");
  }

  private Path keyFile(String name) {
    return folder.resolve(name + KEY_SUFFIX);
  }

  void write(String name, TlsIdentity identity) {
    byte[] key = identity.key().getEncoded();
    try {
      PrivateFile.write(keyFile(name), rootKey.wrap(KEY_PURPOSE + name, key));
      String chain = Pem.certificates(identity.chain());
      PrivateFile.write(chainFile(name), chain.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new TlsException("cannot write " + chainFile(name), e);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** Stores the authorities in the key file; {@link #publish} must follow. */
  void writeAuthorities(String name, AuthoritySet authorities) {
    byte[] encoded = authorities.encode();
    try {
      PrivateFile.write(keyFile(name), rootKey.wrap(KEY_PURPOSE + name, encoded));
    } catch (IOException e) {
      throw new TlsException("cannot write " + keyFile(name) + ": " + Reason.of(e), e);
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }

  /** Writes the public file, unless it has these certificates. */
  void publish(String name, List<X509Certificate> certificates) {
    var file = chainFile(name);
    byte[] pem = Pem.certificates(certificates).getBytes(StandardCharsets.US_ASCII);
    try {
      if (Files.notExists(file) || !Arrays.equals(pem, PrivateFile.read(file, FILE_BYTES_MAX))) {
        PrivateFile.write(file, pem);
      }
    } catch (IOException e) {
      throw new TlsException("cannot write " + file + ": " + Reason.of(e), e);
    }
  }

  /** Moves a folder's private keys from the root key before to this one; may be repeated. */
  public static void rewrap(Path folder, RootKey rootKey) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (var files = Files.list(folder)) {
      for (var file : files.filter(each -> each.toString().endsWith(KEY_SUFFIX)).toList()) {
        var name = file.getFileName().toString();
        var purpose = KEY_PURPOSE + name.substring(0, name.lastIndexOf(KEY_SUFFIX));
        byte[] key;
        try {
          key =
              rootKey.earlier().getFirst().unwrap(purpose, PrivateFile.read(file, FILE_BYTES_MAX));
        } catch (TamperedException movedOrTheOperators) {
          continue;
        }
        PrivateFile.supersede(file, rootKey.alone().wrap(purpose, key));
        Arrays.fill(key, (byte) 0);
      }
    }
  }

  /** Syncs the folder, since a killed process may not have done so. */
  void force() {
    try {
      DurableFile.forceFolder(folder);
    } catch (IOException e) {
      throw new TlsException("cannot write to " + folder, e);
    }
  }

  /** Reads an identity; empty if none was written. */
  Optional<TlsIdentity> read(String name) {
    return decode(name, key -> identity(name, key));
  }

  /** Reads the authorities in either form of the key file; empty if none was written. */
  Optional<AuthoritySet> readAuthorities(String name) {
    return decode(
        name,
        content ->
            AuthoritySet.isEncoded(content)
                ? AuthoritySet.decode(content)
                : new AuthoritySet(List.of(identity(name, content))));
  }

  private TlsIdentity identity(String name, byte[] key)
      throws IOException, GeneralSecurityException {
    return new TlsIdentity(
        privateKey(key), Pem.readCertificates(PrivateFile.read(chainFile(name), FILE_BYTES_MAX)));
  }

  private interface Decoder<T> {
    T decode(byte[] keyFileContent) throws IOException, GeneralSecurityException;
  }

  private <T> Optional<T> decode(String name, Decoder<T> decoder) {
    if (Files.notExists(chainFile(name))) {
      return Optional.empty();
    }
    try {
      byte[] wrapped = PrivateFile.read(keyFile(name), FILE_BYTES_MAX);
      byte[] content = rootKey.unwrap(KEY_PURPOSE + name, wrapped);
      try {
        return Optional.of(decoder.decode(content));
      } finally {
        Arrays.fill(content, (byte) 0);
      }
    } catch (TamperedException e) {
      throw new TlsException(keyFile(name) + " does not open with this root key, or is damaged", e);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new TlsException(chainFile(name) + " or its key is damaged", e);
    }
  }

  static PrivateKey privateKey(byte[] encoded) throws GeneralSecurityException {
    try {
      return KeyFactory.getInstance("EC", "SunEC")
          .generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }
}
