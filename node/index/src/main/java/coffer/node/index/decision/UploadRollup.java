package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;

/** A rollup of a bucket's uploads: the name is the escaped key; one key may occur several times. */
final class UploadRollup extends Rollup {
  UploadRollup(IndexView view, String bucketId, byte[] prefix, byte[] delimiter) {
    super(view, RowKeys.uploads(bucketId), prefix, delimiter);
  }

  @Override
  byte[] nameOf(byte[] rowKey) {
    return RowKeys.uploadName(rowKey).key();
  }

  @Override
  byte[] seekBytes(byte[] name) {
    return RowKeys.escaped(name);
  }

  @Override
  byte[] prefixBytes(byte[] namePrefix) {
    return RowKeys.escaped(namePrefix);
  }
}
