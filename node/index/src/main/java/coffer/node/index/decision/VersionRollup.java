package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;

/** A rollup of a bucket's older versions and delete markers; one key may occur several times. */
final class VersionRollup extends Rollup {
  VersionRollup(IndexView view, String bucketId, byte[] prefix, byte[] delimiter) {
    super(view, RowKeys.versions(bucketId), prefix, delimiter);
  }

  @Override
  byte[] nameOf(byte[] rowKey) {
    return RowKeys.versionName(rowKey);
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
