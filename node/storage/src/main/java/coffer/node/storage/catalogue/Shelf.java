package coffer.node.storage.catalogue;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.file.BlobFiles;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Blobs that are not packed and can be listed together: the files of one folder, or all that have
 * tables of their own.
 *
 * @param number that of the folder plus one; 0 for the tables
 */
public record Shelf(int number) {
  public static final Shelf TABLES = new Shelf(0);

  public static final List<Shelf> ALL =
      IntStream.rangeClosed(0, BlobFiles.FOLDER_COUNT).mapToObj(Shelf::new).toList();

  public static Shelf of(BlobId blob) {
    return blob.lane() == Lane.FILE ? new Shelf(BlobFiles.folderOf(blob) + 1) : TABLES;
  }

  /** The number of the folder; not for {@link #TABLES}. */
  public int folder() {
    return number - 1;
  }
}
