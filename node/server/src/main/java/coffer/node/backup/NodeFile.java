package coffer.node.backup;

import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.SavedFile;
import java.io.IOException;

/** A file that a node has saved for a backup, read through the node once from begin to end. */
final class NodeFile implements Content {
  private final NodeConnection node;
  private final String job;
  private final String group;
  private final SavedFile file;
  private final Pace pace;

  NodeFile(NodeConnection node, String job, String group, SavedFile file, Pace pace) {
    this.node = node;
    this.job = job;
    this.group = group;
    this.file = file;
    this.pace = pace;
  }

  @Override
  public long length() {
    return file.bytes();
  }

  @Override
  public byte[] read(long offset, int length) throws IOException {
    int slice = Math.min(length, NodeCall.DATA_BYTES_MAX);
    pace.take(slice);
    var bytes = node.call(new NodeCall.ReadFile(job, group, file.name(), offset, slice));
    if (bytes.length != slice) {
      throw new IOException(file.name() + " of " + group + " is shorter than it was");
    }
    return bytes;
  }
}
