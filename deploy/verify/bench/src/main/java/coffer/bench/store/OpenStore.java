package coffer.bench.store;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.rotation.FolderBinding;
import coffer.node.config.DataFolder;
import coffer.node.folder.part.Part;
import coffer.node.index.IndexClocks;
import coffer.node.index.IndexNode;
import coffer.node.index.IndexSetup;
import coffer.node.index.database.RowCache;
import coffer.node.runtime.DiskAccess;
import coffer.node.storage.disk.Disk;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** The index and the blobs of a standalone node's data folder, opened in this process. */
final class OpenStore implements AutoCloseable {
  static final String ZONE = "zone1-az1";

  private final DataFolder folder;
  private final RootKey rootKey;
  private final IndexNode index;
  private final OpenDisk chunks;

  OpenStore(Path data) {
    folder = DataFolder.open(data, ZONE);
    rootKey = RootKeys.open(new RootKeySource.GeneratedFile(), data);
    chunks = OpenDisk.in(Part.CHUNKS.in(data));
    index =
        IndexNode.start(
            chunks.system(),
            new IndexSetup(
                data,
                folder.nodeId(),
                ZONE,
                RowCache.CAPACITY,
                Optional.of(new FolderBinding(rootKey, data)),
                IndexSetup.Rules.USUAL,
                new IndexClocks(Clock.systemUTC(), Optional::empty),
                IndexNode.Room.ENOUGH,
                DiskAccess.DIRECT),
            Optional.empty(),
            new Workers());
  }

  IndexNode index() {
    return index;
  }

  Disk disk() {
    return chunks.disk();
  }

  @Override
  public void close() {
    index.close();
    chunks.close();
    rootKey.close();
    folder.close();
  }
}
