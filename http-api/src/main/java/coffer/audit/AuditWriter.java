package coffer.audit;

import coffer.audit.AuditChain.Link;
import coffer.logfile.RotatingFile;
import coffer.logfile.Rotation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The writer of an audit log's files, which chains the records. For one thread. */
final class AuditWriter implements AutoCloseable {
  private final AuditChain chain;
  private final FileChannel headFile;
  private final RotatingFile file;
  private AuditHead head;

  /** The last number that was used, also by a record that could not be written. */
  private long sequence;

  /**
   * @param fullBytesMax the limit of all full files together
   */
  AuditWriter(Path log, byte[] key, Rotation rotation, long fullBytesMax, InstantSource clock)
      throws IOException {
    this.chain = new AuditChain(key);
    var headPath = log.resolveSibling(AuditHead.FILE);
    RotatingFile.setAsideIfUnreadable(headPath, AuditFiles.TAIL_BYTES);
    RotatingFile.setAsideIfUnreadable(log, AuditFiles.TAIL_BYTES);
    head = head(log, AuditHead.read(headPath, chain));
    sequence = head.last().sequence();
    headFile = RotatingFile.open(headPath);
    head.write(headFile, chain);
    file = new RotatingFile(log, true, rotation, new FullFiles(log, fullBytesMax), clock);
  }

  /** The full files, which are named after their first record. */
  private final class FullFiles implements RotatingFile.FullFiles {
    private final Path log;
    private final long bytesMax;

    FullFiles(Path log, long bytesMax) {
      this.log = log;
      this.bytesMax = bytesMax;
    }

    @Override
    public long bytesMax() {
      return bytesMax;
    }

    @Override
    public Path next() throws IOException {
      return AuditFiles.full(log, AuditFiles.first(log));
    }

    @Override
    public List<Path> list() throws IOException {
      return AuditFiles.full(log);
    }

    @Override
    public void beforeDeletion(Path oldest) throws IOException {
      head = new AuditHead(AuditFiles.last(oldest).orElse(head.before()), head.last());
      head.write(headFile, chain);
    }
  }

  /**
   * A process that was killed may have written records that its head does not know. Without a head
   * numbers go on, since files are named by them, but the chain begins anew, which shows.
   */
  private static AuditHead head(Path log, Optional<AuditHead> stored) throws IOException {
    var full = AuditFiles.full(log);
    var last = AuditFiles.last(log);
    if (last.isEmpty() && !full.isEmpty()) {
      RotatingFile.setAsideIfUnreadable(full.getLast(), AuditFiles.TAIL_BYTES);
      last = AuditFiles.last(full.getLast());
    }
    var newest = last.orElse(Link.NONE);
    if (stored.isEmpty()) {
      return new AuditHead(Link.NONE, new Link(newest.sequence(), Link.NONE.mac()));
    }
    return newest.sequence() > stored.get().last().sequence()
        ? new AuditHead(stored.get().before(), newest)
        : stored.get();
  }

  /**
   * Appends records, and begins a new file if that is due.
   *
   * @param records JSON objects
   * @throws IOException when none of them could be written
   */
  void append(List<byte[]> records) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var last = head.last();
    for (var record : records) {
      var line = chain.append(last, ++sequence, record);
      bytes.writeBytes(line.bytes());
      bytes.write('\n');
      last = line.link();
    }
    file.append(bytes.toByteArray());
    head = new AuditHead(head.before(), last);
    head.write(headFile, chain);
    file.rotateIfDue();
  }

  @Override
  public void close() throws IOException {
    try (file;
        headFile) {
      headFile.force(true);
    }
  }
}
