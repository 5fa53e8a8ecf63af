package coffer.node.backup.format;

import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.util.HexFormat;

/** A set of blobs on disk, in the order of their ids. Not safe for use by several threads. */
public final class BlobIds {
  private final Scratch scratch;
  private final ScratchTable lengths;
  private long size;

  public BlobIds(Scratch scratch) {
    this.scratch = scratch;
    lengths = scratch.table();
  }

  /** Adds a blob whose length does not matter; returns whether it is new. */
  public boolean add(String id) {
    return add(id, 0);
  }

  /** Returns whether the blob is new. */
  public boolean add(String id, long storedBytes) {
    var key = HexFormat.of().parseHex(id);
    if (lengths.contains(key)) {
      return false;
    }
    lengths.put(key, storedBytes);
    size++;
    return true;
  }

  public boolean contains(String id) {
    return size > 0 && lengths.contains(HexFormat.of().parseHex(id));
  }

  public long size() {
    return size;
  }

  public void forEach(BlobList.Visitor visitor) throws IOException {
    lengths.forEach((id, storedBytes) -> visitor.blob(HexFormat.of().formatHex(id), storedBytes));
  }

  /** The blobs that another set lacks. */
  public BlobIds without(BlobIds other) throws IOException {
    var rest = new BlobIds(scratch);
    forEach(
        (id, storedBytes) -> {
          if (!other.contains(id)) {
            rest.add(id, storedBytes);
          }
        });
    return rest;
  }
}
