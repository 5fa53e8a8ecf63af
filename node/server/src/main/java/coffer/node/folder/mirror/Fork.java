package coffer.node.folder.mirror;

import coffer.durable.DurableFile;
import coffer.node.runtime.mark.CheckedProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;

/**
 * What tells the drives of a copy that has been started from those of its original: the file
 * {@value #FILE}, with {@code id} as {@link CheckedProperties}. An original has none.
 */
record Fork(String id) {
  static final Fork ORIGINAL = new Fork("");
  static final String FILE = "fork";

  static Fork in(Path drive) throws IOException {
    try {
      return new Fork(CheckedProperties.load(drive.resolve(FILE)).getProperty("id", ""));
    } catch (NoSuchFileException none) {
      return ORIGINAL;
    }
  }

  /** That of a copy with this data folder. Not random, so that a crash cannot leave two. */
  Fork copiedTo(Path data) {
    return new Fork(
        UUID.nameUUIDFromBytes((id + data).getBytes(StandardCharsets.UTF_8)).toString());
  }

  /** Marks a drive, durably; returns whether that has changed it. */
  boolean writeTo(Path drive) throws IOException {
    if (equals(in(drive))) {
      return false;
    }
    var properties = new Properties();
    properties.setProperty("id", id);
    DurableFile.createFolders(drive);
    CheckedProperties.writeVital(drive.resolve(FILE), properties);
    return true;
  }
}
