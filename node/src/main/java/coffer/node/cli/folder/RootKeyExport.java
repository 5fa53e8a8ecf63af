package coffer.node.cli.folder;

import coffer.admin.AdminException;
import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeys;
import coffer.node.admin.AdminClient;
import coffer.node.backup.service.KeyExports;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.peer.FolderSocket;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The export of the root key of a running or stopped node. It opens the key as a start does, so
 * that the right to use the node's socket is not enough to get a sealed key.
 *
 * @param settings with the folder that the node runs from
 * @param out the standard output
 * @param tell receives sentences for the operator
 */
public record RootKeyExport(
    NodeConfiguration settings, KeyCopyPlace places, PrintStream out, Consumer<String> tell) {
  /** The name of the standard output. */
  public static final String PIPE = "-";

  private static final Path OUTPUT = Path.of("/dev/stdout");

  /**
   * Blocks.
   *
   * @throws StartException with the reason
   */
  public void to(String target, Instant now) {
    var data = DataFolder.openUnlocked(settings.data()).path();
    if (Files.notExists(data.resolve(RootKeys.CHECK_FILE))) {
      throw new StartException("the data folder " + data + " has no root key yet");
    }
    boolean piped = target.equals(PIPE);
    var file = piped ? OUTPUT : UserPath.of(target).toAbsolutePath();
    var name = piped ? "the standard output" : file.toString();
    var objection = places.objection(file);
    if (objection.isPresent()) {
      throw new StartException(
          "%s %s: export the root key to another place, and keep it away from this machine"
              .formatted(name, objection.get()));
    }
    try (var key = RootKeys.open(settings.rootKey(), data)) {
      var line = RootKeyCopy.exported(key);
      try {
        if (piped) {
          print(line);
        } else {
          write(file, line, key);
        }
      } catch (IOException failed) {
        throw new StartException(
            "cannot export the root key to " + name + ": " + Reason.of(failed));
      } finally {
        Arrays.fill(line, (byte) 0);
      }
      record(data, new KeyExports.Export(key.fingerprint(), piped ? PIPE : name, now.toString()));
      tell.accept(
          ("exported root key %s to %s. Keep it away from this machine and from the backups, which"
                  + " it opens with coffer restore --root-key")
              .formatted(key.fingerprint(), name));
    }
  }

  private void print(byte[] line) throws IOException {
    out.write(line);
    if (out.checkError()) {
      throw new IOException("it is closed or full");
    }
  }

  /** A file that has this key already is accepted, so that the command can be repeated. */
  private void write(Path file, byte[] line, RootKey key) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      create(file, line);
      if (!holds(file, key)) {
        throw new IOException("it does not have what was written");
      }
    } else if (!holds(file, key)) {
      throw new IOException("it exists, and is not this root key");
    }
    if (!PrivateFile.isOwnerOnly(file)) {
      tell.accept("warning: other users have access to " + file + ": chmod 600 " + file);
    }
  }

  private static void create(Path file, byte[] line) throws IOException {
    var channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try (channel) {
      for (var rest = ByteBuffer.wrap(line); rest.hasRemaining(); ) {
        channel.write(rest);
      }
      channel.force(true);
      DurableFile.forceFolder(file.resolveSibling(""));
    } catch (IOException failed) {
      Files.deleteIfExists(file);
      throw failed;
    }
  }

  private static boolean holds(Path file, RootKey key) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > RootKeys.FILE_BYTES_MAX) {
      return false;
    }
    var content = PrivateFile.read(file, RootKeys.FILE_BYTES_MAX);
    try (var found = RootKeyCopy.plain(content).orElse(null)) {
      return found != null && found.recognition().equals(key.recognition());
    } finally {
      Arrays.fill(content, (byte) 0);
    }
  }

  private static void record(Path data, KeyExports.Export export) {
    try {
      if (!FolderSocket.ADMIN.isServed(data)) {
        KeyExports.note(data, export);
        return;
      }
      try (var admin = AdminClient.ofFolder(data)) {
        admin.call(KeyExports.RECORD, export);
      }
    } catch (IOException | AdminException failed) {
      throw new StartException(
          "the root key is exported, but backups do not know that (%s): repeat the command, or back up with COFFER_ROOT_KEY_SAVED=true"
              .formatted(Reason.of(failed)));
    }
  }
}
