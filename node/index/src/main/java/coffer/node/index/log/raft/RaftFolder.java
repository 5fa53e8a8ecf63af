package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.Folders;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The folder of a {@link RatisServer}: {@code peer} holds the Raft peer id of its replicas; {@code
 * <group's UUID>/} is managed by Ratis; {@code <group's UUID>.formed} is an empty file, without
 * which the group never acknowledged anything here; {@code <group's UUID>.mark}, is its {@link
 * LogWatermark}.
 */
public record RaftFolder(Path directory) {
  private static final String PEER = "peer";
  private static final Pattern UUID_TEXT =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  public static RaftFolder made(Path directory) throws IOException {
    DurableFile.createFolders(directory);
    // Sync files that a killed process may have created, since they are relied on from now on.
    DurableFile.forceFolder(directory);
    return new RaftFolder(directory);
  }

  /**
   * The Raft peer id, random and created once.
   *
   * @throws DamagedLogException when the file is damaged: under an id that no group knows, this
   *     node would silently never vote or lead
   */
  public RaftPeerId peer() throws IOException {
    var file = directory.resolve(PEER);
    if (!Files.exists(file)) {
      var id = UUID.randomUUID().toString();
      var content = id + " " + check(id);
      DurableFile.replace(file, content.getBytes(StandardCharsets.ISO_8859_1));
    }
    return RaftPeerId.valueOf(checkedId(file));
  }

  private static String checkedId(Path file) throws IOException {
    var text = Files.readString(file, StandardCharsets.ISO_8859_1).split(" ", 2);
    // Older versions wrote the id without a checksum.
    if (!UUID_TEXT.matcher(text[0]).matches()
        || text.length > 1 && !text[1].equals(check(text[0]))) {
      throw new DamagedLogException(file + " is damaged: checksum mismatch");
    }
    return text[0];
  }

  private static String check(String id) {
    var crc = new CRC32C();
    crc.update(id.getBytes(StandardCharsets.ISO_8859_1));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /** The id of a group, derived from its name; it never changes. */
  public static RaftGroupId groupId(String name) {
    return RaftGroupId.valueOf(
        UUID.nameUUIDFromBytes(("coffer/" + name).getBytes(StandardCharsets.UTF_8)));
  }

  /** The beginning of the names of all files and folders of a group. */
  public static String prefix(String group) {
    return groupId(group).getUuid().toString();
  }

  Path group(RaftGroupId id) {
    return directory.resolve(id.getUuid().toString());
  }

  /** The folder of a group's log and vote. */
  public Path log(RaftGroupId id) {
    return group(id).resolve("current");
  }

  /** The folder of a group's {@link KeptLog}. */
  public Path kept(RaftGroupId id) {
    return group(id).resolve("kept");
  }

  /** The file of a group's watermark. */
  public Path mark(RaftGroupId id) {
    return directory.resolve(id.getUuid() + ".mark");
  }

  /** The file with what a group's replica has seen of the others. */
  public Path witnessed(String group) {
    return directory.resolve(groupId(group).getUuid() + ".witnessed");
  }

  private Path formedFile(RaftGroupId id) {
    return directory.resolve(id.getUuid() + ".formed");
  }

  public boolean formed(RaftGroupId id) {
    return Files.exists(formedFile(id));
  }

  public void setFormed(RaftGroupId id) throws IOException {
    if (!formed(id)) {
      Files.createFile(formedFile(id));
      DurableFile.forceFolder(directory);
    }
  }

  /** Syncs the group's folders, since Ratis syncs its files but no folders. */
  void force(RaftGroupId id) throws IOException {
    DurableFile.forceFolder(log(id));
    DurableFile.forceFolder(group(id));
    DurableFile.forceFolder(directory);
  }

  /** Opens the group's watermark after checking that the log reaches it. */
  public LogWatermark checkedMark(RaftGroupId id, LogApplier applier) throws IOException {
    applier.attach(new SegmentEntries(log(id)));
    var markFile = mark(id);
    SegmentWriter.deleteSpares(log(id));
    if (!formed(id)) {
      if (applier.durable().index() > 0 || hasAcknowledged(markFile)) {
        throw new DamagedLogException(
            "the log in " + group(id) + " is missing, or was never formed");
      }
      Folders.delete(group(id));
      Files.deleteIfExists(markFile);
    }
    var mark = LogWatermark.open(markFile);
    try {
      LogFiles.check(group(id), applier.durable(), mark.position());
      LogFiles.force(log(id));
      return mark;
    } catch (IOException | RuntimeException e) {
      mark.close();
      throw e;
    }
  }

  private static boolean hasAcknowledged(Path markFile) throws IOException {
    if (!Files.exists(markFile)) {
      return false;
    }
    try (var mark = LogWatermark.open(markFile)) {
      return mark.position().index() > 0;
    }
  }

  /** Deletes the peer id and all files of one group. The server must be closed. */
  public void forget(RaftGroupId id) throws IOException {
    // From this step on, a start refuses the group, so a crash cannot leave it half forgotten.
    Files.deleteIfExists(formedFile(id));
    DurableFile.forceFolder(directory);
    VitalFile.delete(directory.resolve(PEER));
    DurableFile.forceFolder(directory);
    for (var file : Folders.list(directory)) {
      if (file.getFileName().toString().startsWith(id.getUuid().toString())) {
        BadInodes.deleteOrSetAside(file);
      }
    }
    DurableFile.forceFolder(directory);
  }

  /** See {@link RatisServer#forget}. */
  void forget() throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    // Deleted first, so that a crash leaves no replica that votes under the old id.
    VitalFile.delete(directory.resolve(PEER));
    DurableFile.forceFolder(directory);
    try (var files = Files.newDirectoryStream(directory)) {
      for (var file : files) {
        // The folder may be the root of a file system.
        if (!file.endsWith("lost+found")) {
          BadInodes.deleteOrSetAside(file);
        }
      }
    }
    DurableFile.forceFolder(directory);
  }
}
