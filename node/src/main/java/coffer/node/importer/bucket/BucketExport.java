package coffer.node.importer.bucket;

import coffer.node.config.StartException;
import coffer.node.importer.report.Report;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The archive of {@code mc admin cluster bucket export}: a folder of settings for each bucket. */
public final class BucketExport {
  private static final int FILE_BYTES_MAX = 2 << 20;
  private static final long BYTES_MAX = 128 << 20;

  /** The addresses of replication, which {@code replication.xml} is reported for. */
  private static final String TARGETS = "bucket-targets.json";

  private BucketExport() {}

  /**
   * Reads and checks all of it.
   *
   * @throws StartException if it is missing, truncated or another kind of archive
   */
  public static SortedMap<String, Settings> read(Path archive, Report report) {
    var buckets = new TreeMap<String, Settings>();
    long bytes = 0;
    try (var zip = new ZipFile(archive.toFile())) {
      for (var entry : zip.stream().filter(each -> !each.isDirectory()).toList()) {
        var names = entry.getName().split("/");
        if (names.length != 2 || names[0].equals("iam-assets")) {
          throw unusable(
              archive, "it is not an export of buckets, since it has the file " + entry.getName());
        }
        var settings =
            buckets.computeIfAbsent(
                names[0], name -> new Settings(name, new EnumMap<>(Setting.class), true));
        var setting =
            Stream.of(Setting.values()).filter(one -> one.file.equals(names[1])).findFirst();
        if (setting.isPresent()) {
          var document = content(archive, zip, entry);
          bytes += document.length;
          settings.documents().put(setting.get(), document);
        } else if (!names[1].equals(TARGETS)) {
          report.leftBehind("bucket " + names[0], "the export has the unknown file " + names[1]);
        }
        if (bytes > BYTES_MAX) {
          throw unusable(archive, "it has more than 128 MiB of settings");
        }
      }
    } catch (NoSuchFileException missing) {
      throw unusable(archive, "there is no such file");
    } catch (ZipException damaged) {
      throw unusable(archive, "it is truncated, or not a ZIP archive");
    } catch (IOException unreadable) {
      throw unusable(archive, Reason.of(unreadable));
    }
    if (buckets.values().stream().allMatch(settings -> settings.documents().isEmpty())) {
      throw unusable(archive, "it has no settings of buckets");
    }
    for (var settings : buckets.values()) {
      Stream.of(Setting.values()).filter(one -> !one.root.isEmpty()).forEach(settings::xml);
    }
    return buckets;
  }

  private static byte[] content(Path archive, ZipFile zip, ZipEntry entry) throws IOException {
    try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
      var content = in.readNBytes(FILE_BYTES_MAX);
      if (in.getChecksum().getValue() != entry.getCrc()) {
        throw unusable(archive, entry.getName() + " is damaged, or longer than 2 MiB");
      }
      return content;
    }
  }

  private static StartException unusable(Path archive, String why) {
    return new StartException("--bucket-export " + archive + ": " + why);
  }
}
