package coffer.clients;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.reader.ShareReader;
import coffer.reader.StoreReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Somebody who has some drives or a backup, and Coffer on a machine of their own. Each method
 * returns the ways in which they got at the store.
 *
 * @param machine a folder that is emptied before each attempt
 * @param bucket has the small object {@code key}
 */
record Thief(Path machine, String bucket, String key) {
  private static final int KEY_FILE_BYTES = 33;

  /**
   * Tries {@code serve}, with and without {@code recover}, with the first drive as the data folder
   * and as a further drive.
   */
  Set<String> tryDrives(List<Path> stolen) throws Exception {
    var successes = new TreeSet<String>();
    for (boolean asDataFolder : List.of(true, false)) {
      for (boolean recovers : List.of(false, true)) {
        var drives = copy(stolen);
        var data = asDataFolder ? drives.removeFirst() : machine.resolve("data");
        var options = drives.stream().map(drive -> "--drive=" + drive).toList();
        if (recovers) {
          run(data, options, "recover", "--yes");
        }
        if (serves(data, options)) {
          successes.add(recovers ? "recover" : "serve");
        }
      }
    }
    if (ShareReader.keyOn(stolen).isPresent()) {
      successes.add("shares");
    }
    if (decrypts(stolen)) {
      successes.add("reader");
    }
    return successes;
  }

  Set<String> tryBackup(Path place, String... options) throws Exception {
    var backup = copy(List.of(place)).getFirst();
    var data = machine.resolve("data");
    run(data, List.of(options), "restore", "--from=" + backup);
    var successes = new TreeSet<String>();
    if (serves(data, List.of())) {
      successes.add("restore");
    }
    if (decrypts(List.of(place))) {
      successes.add("reader");
    }
    return successes;
  }

  private List<Path> copy(List<Path> stolen) throws Exception {
    Folders.delete(machine);
    Files.createDirectories(machine);
    var copies = new ArrayList<Path>();
    for (var drive : stolen) {
      copies.add(machine.resolve("drive" + copies.size()));
      StoredData.run("cp", "-a", drive.toString(), copies.getLast().toString());
    }
    return copies;
  }

  private Path host() {
    return machine.resolve("host");
  }

  private void run(Path data, List<String> options, String... command) {
    var words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--data=" + data, "--host-folder=" + host()));
    words.addAll(options);
    var said = Coffer.run(words.toArray(String[]::new));
    if (said.endsWith("exit 2")) {
      throw new AssertionError("the command was not understood: " + said);
    }
  }

  /** The node takes its root credentials from the thief. */
  private boolean serves(Path data, List<String> options) throws Exception {
    var variables = Map.of("COFFER_HOST_FOLDER", host().toString());
    try (var server = StartedServer.embeddedIn(data, variables, options.toArray(String[]::new));
        var s3 = server.s3()) {
      return s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray().length > 0;
    } catch (StartException | RootKeyException | S3Exception refused) {
      return false;
    }
  }

  /** Gives the independent reader each file that could be a root key. */
  static boolean decrypts(List<Path> stolen) throws IOException {
    for (var folder : stolen) {
      try (var paths = Files.walk(folder)) {
        for (var file :
            paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).toList()) {
          if (Files.size(file) == KEY_FILE_BYTES
              && !new StoreReader(file).read(stolen).files().isEmpty()) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
