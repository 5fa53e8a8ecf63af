package coffer.reader;

import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** What a root key opens of the rows and log entries in a file of the index. */
public final class IndexContent {
  private final List<RowValues> rows;
  private final LogEntries log;

  /**
   * @param derived gives the root key's 32 bytes for a purpose
   */
  public IndexContent(Function<String, byte[]> derived, Collection<String> groups) {
    rows =
        groups.stream()
            .map(group -> new RowValues(derived.apply("coffer/index-rows/v1/" + group)))
            .toList();
    log = new LogEntries(derived, groups);
  }

  /** The decrypted entries and values, with noise between them. */
  public byte[] in(byte[] file) {
    var content = new ByteArrayOutputStream();
    content.writeBytes(log.changesIn(file));
    rows.forEach(group -> content.writeBytes(group.valuesIn(file)));
    return content.toByteArray();
  }
}
