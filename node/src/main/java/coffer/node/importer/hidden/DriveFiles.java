package coffer.node.importer.hidden;

import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The files on MinIO's drives that describe keys, read through its admin API. */
final class DriveFiles {
  private static final String PATH = "/minio/admin/v3/inspect-data";
  private static final String SYSTEM = ".minio.sys";
  private static final String FORMAT = "format.json";

  /** Stands for the slash at the end of a key. */
  private static final String SLASH = "__XLDIR__";

  /** The first file of a version that is too large to be stored in its {@code xl.meta}. */
  private static final String PART = "/part.1";

  private static final Pattern DATA =
      Pattern.compile(
          "(.+)/\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}/part\\.\\d+", Pattern.DOTALL);

  /** A key has at most 1,024 bytes. */
  private static final int LEVELS_MAX = 512;

  private final Side minio;
  private final List<String> drives = new ArrayList<>();

  /** Hears of each key on a drive, once for each drive. */
  interface Keys {
    void described(String key, byte[] xlMeta);

    void hasData(String key);
  }

  private DriveFiles(Side minio) {
    this.minio = minio;
  }

  /** Empty if the source does not show the file that each of its drives has. */
  static Optional<DriveFiles> of(Side minio) {
    var files = new DriveFiles(minio);
    try {
      files.read(
          SYSTEM,
          FORMAT,
          (name, _) -> without(name, SYSTEM + "/" + FORMAT).ifPresent(files.drives::add));
    } catch (SideFailure refused) {
      if (refused.remote().isPassing()) {
        throw refused;
      }
      return Optional.empty();
    }
    return files.drives.isEmpty() ? Optional.empty() : Optional.of(files);
  }

  /** The path of a key's folder within its bucket. */
  static String pathOf(String key) {
    return without(key, "/").map(name -> name + SLASH).orElse(key);
  }

  /** Passes on the name of each folder in a folder, once for each drive. Reads no file. */
  void entries(String bucket, String folder, Consumer<String> names) {
    readAll(
        bucket,
        Globs.literal(folder) + "*",
        (name, _) ->
            without(name, "/")
                .ifPresent(path -> names.accept(path.substring(path.lastIndexOf('/') + 1))));
  }

  /** Passes on the {@code xl.meta} of one key. */
  void at(String bucket, String key, Keys keys) {
    readAll(bucket, Globs.literal(pathOf(key)) + XlMeta.FILE, byKey(bucket, keys));
  }

  /**
   * As {@link #below}, for the key with this path too. The path may also be that of a key's data.
   *
   * @return false if there is no file at all
   */
  boolean atAndBelow(String bucket, String path, Keys keys) {
    var hasFiles = new AtomicBoolean();
    var files =
        byKey(bucket, keys)
            .andThen(
                (name, _) -> {
                  if (isIn(bucket, name) && !name.endsWith("/")) {
                    hasFiles.set(true);
                  }
                });
    var glob = Globs.literal(path);
    List.of(XlMeta.FILE, PART, "/*" + PART).forEach(file -> readAll(bucket, glob + file, files));
    readBelow(bucket, glob, files);
    return hasFiles.get();
  }

  private BiConsumer<String, byte[]> byKey(String bucket, Keys keys) {
    return (name, file) -> {
      without(name, XlMeta.FILE).ifPresent(folder -> keys.described(key(bucket, folder), file));
      var data = DATA.matcher(name);
      if (data.matches() && isIn(bucket, data.group(1))) {
        keys.hasData(key(bucket, data.group(1)));
      }
    };
  }

  /** Passes on each key below those that match. */
  void below(String bucket, String glob, Keys keys) {
    readBelow(bucket, glob, byKey(bucket, keys));
  }

  /**
   * MinIO's {@code **} matches any depth, but leads through no name with a backslash. So the last
   * pattern asks for such names, which brings all that is in them. No pattern matches the data of
   * the keys that the glob names.
   */
  private void readBelow(String bucket, String glob, BiConsumer<String, byte[]> files) {
    if (Globs.hasBackslash(glob)) {
      descend(bucket, glob, files);
      return;
    }
    readAll(bucket, glob + "/*?**" + XlMeta.FILE, files);
    readAll(bucket, glob + "/*/*?**" + PART, files);
    readAll(
        bucket, glob + (glob.endsWith("*") ? "?" : "") + "**/*" + Globs.literal("\\") + "*", files);
  }

  private boolean isIn(String bucket, String name) {
    return drives.stream().anyMatch(drive -> name.startsWith(drive + bucket + "/"));
  }

  /**
   * Reads level after level until one is empty, and so the data of hidden keys too. That of the
   * listed key is on the second level.
   */
  private void descend(String bucket, String glob, BiConsumer<String, byte[]> files) {
    readAll(bucket, glob + "/*" + XlMeta.FILE, files);
    var hasEntries = new AtomicBoolean(true);
    for (int level = 3; level <= LEVELS_MAX && hasEntries.getAndSet(false); level++) {
      readAll(
          bucket,
          glob + "/*".repeat(level),
          (name, file) -> {
            if (isIn(bucket, name)) {
              hasEntries.set(true);
            }
            files.accept(name, file);
          });
    }
  }

  private void readAll(String bucket, String pattern, BiConsumer<String, byte[]> files) {
    if (!read(bucket, pattern, files)) {
      throw minio.broken(new IOException("its answer is no archive"));
    }
  }

  private String key(String bucket, String folder) {
    var root =
        drives.stream()
            .map(drive -> drive + bucket + "/")
            .filter(folder::startsWith)
            .findFirst()
            .orElseThrow(() -> minio.broken(new IOException("its drives have changed")));
    var key = folder.substring(root.length());
    return without(key, SLASH).map(name -> name + "/").orElse(key);
  }

  private boolean read(String volume, String pattern, BiConsumer<String, byte[]> files) {
    var query = Map.of("volume", volume, "file", pattern);
    return minio.repeated(
        () -> {
          try (var answer = minio.once(() -> minio.client().download(PATH, query, Map.of()))) {
            return InspectArchive.forEachFile(answer.body(), files);
          } catch (IOException failed) {
            throw minio.broken(failed);
          }
        });
  }

  private static Optional<String> without(String text, String end) {
    return text.endsWith(end)
        ? Optional.of(text.substring(0, text.length() - end.length()))
        : Optional.empty();
  }
}
