package coffer.fuzz;

import coffer.node.index.row.BasisCodec;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.LevelCodec;
import coffer.node.index.row.MemberCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A row of the index, after a byte that chooses its kind. */
public final class RowTarget implements FuzzTarget {
  private static final byte[] KEY = RowKeys.keyRing("k");

  /** The seeds depend on this order. */
  private static final List<Consumer<byte[]>> DECODERS =
      List.of(
          row -> BucketCodec.decode("data", row),
          row -> ObjectRow.decode("k", row),
          row -> ExtentCodec.decode(row, Optional.empty()),
          row -> UploadCodec.decode("k", "u", row),
          row -> KeyRingCodec.decode(KEY, row),
          row -> VersionRow.decode("k", row),
          row -> OutboxRow.decode("o", row),
          row -> MemberCodec.decode(KEY, row),
          EventCodec::decode,
          LayoutCodec::decode,
          BasisCodec::decode,
          ChosenGroupsCodec::decode,
          LevelCodec::decode,
          RowChanges::decode);

  @Override
  public boolean accepts(byte[] input) {
    try {
      FuzzTarget.chosen(DECODERS, input).accept(FuzzTarget.rest(input));
      return true;
    } catch (CorruptRowException refused) {
      return false;
    }
  }
}
