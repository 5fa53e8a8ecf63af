package coffer.node.backup.resume;

import coffer.durable.DurableFile;
import coffer.durable.FolderOwner;
import coffer.node.index.NewIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/**
 * The ids under which a restore of one bucket writes blobs, kept for its next attempt until the
 * first row names one of them. From then on a blob may be garbage whose deletion is under way, and
 * must not be taken for restored.
 *
 * <p>The file {@code restores/<UUID of the request>} of the data folder has the time (u64) and the
 * salt (a UUID), or nothing. It is locked, since two commands must not share ids either.
 */
public final class UnusedIds implements AutoCloseable {
  private static final int BYTES = 3 * Long.BYTES;

  private final FileChannel file;
  private final NewIds ids;
  private final boolean resumed;

  private UnusedIds(FileChannel file, long millis) throws IOException {
    this.file = file;
    var content = ByteBuffer.allocate(BYTES);
    resumed = file.read(content, 0) == BYTES && content.getLong(0) > 0;
    if (!resumed) {
      var salt = UUID.randomUUID();
      content.clear().putLong(millis);
      content.putLong(salt.getMostSignificantBits()).putLong(salt.getLeastSignificantBits());
      file.write(content.flip(), 0);
      file.force(true);
    }
    ids =
        new NewIds(
            content.rewind().getLong(),
            new UUID(content.getLong(), content.getLong()).toString(),
            false);
  }

  /**
   * The ids of an interrupted attempt, or new ones.
   *
   * @param request equal for attempts at the same
   * @param millis the time, since 1970
   * @return empty while another command carries out that request
   */
  public static Optional<UnusedIds> take(Path data, String request, long millis)
      throws IOException {
    var folder = data.resolve("restores");
    DurableFile.createFolders(folder);
    var path =
        folder.resolve(UUID.nameUUIDFromBytes(request.getBytes(StandardCharsets.UTF_8)).toString());
    var file =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      FolderOwner.giveToStore(path);
      if (file.tryLock() != null) {
        return Optional.of(new UnusedIds(file, millis));
      }
    } catch (OverlappingFileLockException held) {
      // By this process.
    } catch (IOException failed) {
      file.close();
      throw failed;
    }
    file.close();
    return Optional.empty();
  }

  public NewIds ids() {
    return ids;
  }

  /** Whether an earlier attempt may have written blobs under them. */
  public boolean resumed() {
    return resumed;
  }

  /** Returns when no later attempt can get these ids; call before the first row is written. */
  public void use() throws IOException {
    file.truncate(0).force(true);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
