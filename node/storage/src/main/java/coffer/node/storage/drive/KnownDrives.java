package coffer.node.storage.drive;

import coffer.node.runtime.mark.CheckedProperties;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/**
 * The file {@code drives}, in which a node remembers its drives; one that never had a second has
 * none. It is {@link CheckedProperties} with {@code version} and, numbered from 0 with the data
 * folder first, {@code drive.N=id seed role bytes path}. The path is URL-encoded.
 */
public final class KnownDrives {
  /** Its name in the data folder. */
  public static final String FILE = "drives";

  private static final String VERSION = "1";
  private static final String DRIVE = "drive.";

  private KnownDrives() {}

  /** The folders of the further drives that may hold pieces. Blocks. */
  public static List<Path> paths(Path home) throws IOException {
    return read(home).stream()
        .skip(1)
        .filter(drive -> drive.role() != Role.FORGOTTEN && drive.role() != Role.DRAINED)
        .map(KnownDrive::path)
        .toList();
  }

  /** The folders of all drives by their ids, the data folder first. Blocks. */
  public static Map<String, Path> places(Path home) throws IOException {
    var places = new LinkedHashMap<String, Path>();
    read(home).stream()
        .filter(drive -> drive.role() != Role.FORGOTTEN)
        .forEach(drive -> places.put(drive.id(), drive.path()));
    return places;
  }

  static List<KnownDrive> read(Path home) throws IOException {
    var file = home.resolve(FILE);
    Properties found;
    try {
      found = CheckedProperties.load(file);
    } catch (NoSuchFileException absent) {
      return List.of();
    }
    if (!VERSION.equals(found.getProperty("version"))) {
      throw new IOException(file + " was written by a later release");
    }
    var drives = new ArrayList<KnownDrive>();
    while (found.containsKey(DRIVE + drives.size())) {
      try {
        drives.add(parse(found.getProperty(DRIVE + drives.size(), "")));
      } catch (IllegalArgumentException malformed) {
        throw new CheckedProperties.DamagedException(file, Reason.of(malformed));
      }
    }
    return drives;
  }

  private static KnownDrive parse(String line) {
    var fields = line.split(" ", -1);
    if (fields.length != 5 || !DriveIdentity.isId(fields[0]) || !DriveIdentity.isId(fields[1])) {
      throw new IllegalArgumentException(line + " does not describe a drive");
    }
    return new KnownDrive(
        fields[0],
        fields[1],
        Role.valueOf(fields[2].toUpperCase(Locale.ROOT)),
        Long.parseLong(fields[3]),
        Path.of(URLDecoder.decode(fields[4], StandardCharsets.UTF_8)));
  }

  static void write(Path home, List<KnownDrive> drives) throws IOException {
    var properties = new Properties();
    properties.setProperty("version", VERSION);
    for (int number = 0; number < drives.size(); number++) {
      var drive = drives.get(number);
      properties.setProperty(
          DRIVE + number,
          String.join(
              " ",
              drive.id(),
              drive.seed(),
              drive.role().name().toLowerCase(Locale.ROOT),
              Long.toString(drive.totalBytes()),
              URLEncoder.encode(drive.path().toString(), StandardCharsets.UTF_8)
                  .replace("%2F", "/")));
    }
    CheckedProperties.writeVital(home.resolve(FILE), properties);
  }
}
