package coffer.bench.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/** A self-signed certificate and its key in PEM, under the names that MinIO looks for. */
record Certificate(Path folder) {
  private static final String ALIAS = "server";
  private static final String PASSWORD = "benchmark";

  Path chain() {
    return folder.resolve("public.crt");
  }

  Path key() {
    return folder.resolve("private.key");
  }

  /** Writes the files. */
  void issue(String address) throws IOException, InterruptedException {
    var store = Files.createDirectories(folder).resolve("keys.p12");
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var command = new ProcessBuilder(keytool, "-keystore", store.toString());
    var options =
        "-genkeypair -keyalg EC -groupname secp256r1 -validity 365 -dname CN=bench"
            + " -alias %s -storepass %s -ext san=ip:%s".formatted(ALIAS, PASSWORD, address);
    command.command().addAll(List.of(options.split(" ")));
    Cluster.output(command);
    try {
      var keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
      write(chain(), "CERTIFICATE", keys.getCertificate(ALIAS).getEncoded());
      write(key(), "PRIVATE KEY", keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
    } catch (GeneralSecurityException unusable) {
      throw new IOException("cannot read " + store, unusable);
    }
  }

  private static void write(Path file, String label, byte[] content) throws IOException {
    var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Files.writeString(file, "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(label, lines));
  }
}
