package coffer.kms.rootkey;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The move of a data folder's root key from one source to another. The key itself stays the same,
 * and so does all data. The old copy in the data folder is deleted once the new one has been
 * opened; an interrupted move can be repeated. The caller holds the data folder's lock.
 */
public final class RootKeyMove {
  private static final List<String> FILES =
      List.of(RootKeys.GENERATED_FILE, RootKeys.SEALED_FILE, RootKeys.WRAPPED_FILE);

  private RootKeyMove() {}

  /**
   * Moves the root key. Blocks.
   *
   * @throws RootKeyException with the reason; the old source then still works
   */
  public static void run(RootKeySource from, RootKeySource to, Path dataDir) {
    run(from, to, dataDir, _ -> {});
  }

  /**
   * @param onceOpened gets the key from its new source, before the old copy is deleted
   */
  public static void run(
      RootKeySource from, RootKeySource to, Path dataDir, Consumer<RootKey> onceOpened) {
    if (Files.notExists(dataDir.resolve(RootKeys.CHECK_FILE))) {
      throw new RootKeyException("the data folder " + dataDir + " has no root key yet");
    }
    byte[] key;
    try (RootKey opened = RootKeys.open(from, dataDir)) {
      key = opened.copy();
    }
    try {
      write(key, to, dataDir);
      try (var moved = RootKeys.open(to, dataDir)) {
        onceOpened.accept(moved);
      }
      deleteOthers(to, dataDir);
    } catch (IOException failed) {
      throw new RootKeyException("cannot write the root key: " + Reason.of(failed), failed);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /**
   * Seals the root key under another passphrase. Blocks.
   *
   * @return false if it has that one already, as after an interrupted change
   * @throws RootKeyException with the reason; the old passphrase then still works
   */
  public static boolean changePassphrase(Passphrase from, Passphrase to, Path dataDir) {
    try {
      RootKeys.open(to, dataDir).close();
      return false;
    } catch (RootKeyException notYet) {
      run(from, to, dataDir);
      return true;
    }
  }

  static void write(byte[] key, RootKeySource to, Path dataDir) throws IOException {
    var random = new SecureRandom();
    switch (to) {
      case GeneratedFile() -> GeneratedKeyFile.writeFor(dataDir, key);
      case Passphrase(char[] characters) ->
          PrivateFile.supersede(
              dataDir.resolve(RootKeys.SEALED_FILE), SealedRootKey.seal(key, characters, random));
      case KeyFile(Path file) -> writeGiven(key, file);
      case Outside(OutsideSeal seal) ->
          PrivateFile.supersede(dataDir.resolve(RootKeys.WRAPPED_FILE), seal.seal(key, random));
    }
  }

  private static void writeGiven(byte[] key, Path file) throws IOException {
    if (Files.notExists(file)) {
      PrivateFile.write(file, KeyFileFormat.encode(key));
    } else if (!Files.isRegularFile(file)
        || !KeyFileFormat.decode(PrivateFile.read(file, KeyFileFormat.FILE_BYTES_MAX))
            .filter(there -> MessageDigest.isEqual(there, key))
            .isPresent()) {
      throw new RootKeyException(file + " exists and is not this root key: choose another file");
    }
  }

  private static void deleteOthers(RootKeySource to, Path dataDir) throws IOException {
    var kept =
        switch (to) {
          case GeneratedFile() -> dataDir.resolve(RootKeys.GENERATED_FILE);
          case Passphrase passphrase -> dataDir.resolve(RootKeys.SEALED_FILE);
          case KeyFile(Path file) -> file;
          case Outside outside -> dataDir.resolve(RootKeys.WRAPPED_FILE);
        };
    for (var name : FILES) {
      var file = dataDir.resolve(name);
      if (!Files.exists(file) || !Files.isSameFile(file, kept)) {
        PrivateFile.erase(file);
      }
    }
    DurableFile.forceFolder(dataDir);
  }
}
