package coffer.node.peer.tls;

import coffer.kms.durable.DurableFile;
import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.PrivateFile;
import coffer.kms.rootkey.RootKey;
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
    if (Files.notExists(chainFile(name))) {
      return Optional.empty();
    }
    try {
      byte[] wrapped = PrivateFile.read(keyFile(name), FILE_BYTES_MAX);
      PrivateKey key = privateKey(rootKey.unwrap(KEY_PURPOSE + name, wrapped));
      List<X509Certificate> chain =
          Pem.readCertificates(PrivateFile.read(chainFile(name), FILE_BYTES_MAX));
      return Optional.of(new TlsIdentity(key, chain));
    } catch (TamperedException e) {
      throw new TlsException(keyFile(name) + " does not open with this root key, or is damaged", e);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new TlsException(chainFile(name) + " or its key is damaged", e);
    }
  }

  private static PrivateKey privateKey(byte[] encoded) throws GeneralSecurityException {
    try {
      return KeyFactory.getInstance("EC", "SunEC")
          .generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }
}
