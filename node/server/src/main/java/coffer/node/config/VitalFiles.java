package coffer.node.config;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.runtime.mark.CheckedText;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a data folder, mirror or drive that have a {@link VitalFile} copy, and when they are
 * mended. {@code part} and {@code roster} are not listed, since each of their frequent updates
 * mends them. All methods block, and only log a failure: the reader of the file decides what it
 * means.
 */
public final class VitalFiles {
  private static final Logger LOG = LoggerFactory.getLogger(VitalFiles.class);
  private static final String CREDENTIALS = SecretLinks.CREDENTIALS;
  private static final String RAFT_PEER = "raft/peer";
  private static final List<String> ROOT_KEYS =
      List.of(RootKeys.GENERATED_FILE, RootKeys.SEALED_FILE, RootKeys.WRAPPED_FILE);
  private static final List<String> AUTHORITY = List.of("tls/ca.key", "tls/ca.pem");

  /** These are {@link CheckedText}, and get their copy whenever they are written. */
  private static final List<String> CHECKED =
      List.of(
          "identity",
          "cluster",
          "peers",
          "fenced",
          "drives",
          "drive",
          "chunks/drive",
          "fork",
          ExposedSecrets.FILE,
          WrappedCredentials.FILE,
          CREDENTIALS);

  /** The names of all, relative to their folder. */
  public static final List<String> NAMES =
      Stream.of(
              CHECKED,
              ROOT_KEYS,
              AUTHORITY,
              List.of(RootKeys.CHECK_FILE, RAFT_PEER, "chunks/format"))
          .flatMap(List::stream)
          .toList();

  private VitalFiles() {}

  /** Restores missing and damaged files, but no secret that an operator may have taken away. */
  public static void mend(Path folder) {
    for (var name : NAMES) {
      if (!isRemovable(name) || Files.exists(folder.resolve(name))) {
        mend(folder, name);
      }
    }
  }

  /** Restores the missing secrets that a node with these settings cannot start without. */
  public static void mendSecretsInUse(NodeConfiguration settings) {
    NAMES.stream()
        .filter(name -> isRemovable(name) && isInUse(name, settings))
        .forEach(name -> mend(settings.data(), name));
  }

  private static void mend(Path folder, String name) {
    // The files in the host folder have their copies there.
    var file =
        SecretLinks.NAMES.contains(name)
            ? SecretLinks.target(folder.resolve(name))
            : folder.resolve(name);
    attempt(
        file,
        CHECKED.contains(name)
            ? () -> VitalFile.mend(file, CheckedText::isIntact)
            : () -> VitalFile.mend(file));
  }

  /** What a start would mend a file with, for a folder that cannot be written. */
  public static Optional<byte[]> rescue(NodeConfiguration settings, String name) {
    var file = settings.data().resolve(name);
    var rescued =
        CHECKED.contains(name)
            ? VitalFile.rescue(file, CheckedText::isIntact)
            : VitalFile.rescue(file);
    return rescued.filter(_ -> isInUse(name, settings));
  }

  /** Renews the missing and damaged copies of those files that prove their own integrity. */
  public static void protectChecked(Path folder) {
    CHECKED.stream()
        .filter(name -> !isRemovable(name) || isStoredIn(folder, folder.resolve(name)))
        .map(folder::resolve)
        .filter(Files::exists)
        .forEach(file -> attempt(file, () -> VitalFile.protect(file, CheckedText::isIntact)));
  }

  /**
   * Copies the files that a start has just opened, and so found to be right. Erases the copies of
   * secrets that the operator now keeps elsewhere.
   */
  public static void protectOpened(NodeConfiguration settings, boolean authorityOpened) {
    var folder = settings.data();
    var opened = new ArrayList<>(List.of(RootKeys.CHECK_FILE, RAFT_PEER));
    if (authorityOpened) {
      opened.addAll(AUTHORITY);
    }
    for (var name : NAMES) {
      var file = folder.resolve(name);
      if (isRemovable(name) && !isStoredIn(folder, file)) {
        attempt(file, () -> VitalFile.unprotect(file));
      } else if (opened.contains(name) || (ROOT_KEYS.contains(name) && isInUse(name, settings))) {
        attempt(file, () -> VitalFile.protect(file));
      }
    }
    protectChecked(folder);
  }

  /** A secret that is linked or mounted from another file system must not reach this one. */
  private static boolean isStoredIn(Path folder, Path file) {
    try {
      return Files.getAttribute(file, "unix:dev")
          .equals(Files.getAttribute(folder.resolve("identity"), "unix:dev"));
    } catch (IOException missing) {
      return false;
    }
  }

  private static boolean isRemovable(String name) {
    return ROOT_KEYS.contains(name) || name.equals(CREDENTIALS);
  }

  private static boolean isInUse(String name, NodeConfiguration settings) {
    return switch (name) {
      case RootKeys.GENERATED_FILE -> settings.rootKey() instanceof RootKeySource.GeneratedFile;
      case RootKeys.SEALED_FILE -> settings.rootKey() instanceof RootKeySource.Passphrase;
      case RootKeys.WRAPPED_FILE -> settings.rootKey() instanceof RootKeySource.Outside;
      case CREDENTIALS -> settings.rootCredentials().isEmpty();
      default -> true;
    };
  }

  private static void attempt(Path file, VitalFile.Change change) {
    try {
      change.run();
    } catch (IOException failed) {
      LOG.warn("cannot keep two sound copies of {}: {}", file, Reason.of(failed));
    }
  }
}
