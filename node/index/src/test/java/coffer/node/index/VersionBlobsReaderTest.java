package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.decision.Decision;
import coffer.node.index.decision.MapView;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Tests of how a check finds the blobs of an object. */
final class VersionBlobsReaderTest {
  private static final String BUCKET = Samples.id(1);
  private static final Extent FIRST = Samples.extent(1, 11, 3, Samples.run(21));
  private static final Extent SECOND = Samples.extent(2, 12, 3, Samples.run(22));

  private final MapView view = new MapView();

  @Test
  void aSingleExtentNeedsNoSeek() {
    var found = read(List.of(FIRST), FIRST);

    assertFalse(found.damaged());
    assertEquals(1, found.blobs().size());
    assertEquals(1, view.visited(), "only the seek to the object itself");
  }

  @Test
  void allPartsAreFound() {
    var found = read(List.of(FIRST, SECOND), FIRST, SECOND);

    assertFalse(found.damaged());
    assertEquals(2, found.blobs().size());
  }

  @Test
  void aMissingPartIsDamage() {
    assertTrue(read(List.of(SECOND), FIRST, SECOND).damaged());
  }

  @Test
  void anotherPartDoesNotStandInForTheOnlyOne() {
    assertTrue(read(List.of(SECOND), FIRST).damaged());
  }

  private VersionBlobs read(List<Extent> stored, Extent... named) {
    var row = ObjectRow.of(Samples.object("k", "e", named));
    var changes = new RowChanges().put(RowKeys.object(BUCKET, "k"), row.encode());
    for (var extent : stored) {
      changes.put(
          RowKeys.extent(BUCKET, row.group(), extent.partNumber()),
          ExtentCodec.encode(extent, row.sealedKey()));
    }
    view.apply(new Decision<>(changes, true));

    var page = new ArrayList<VersionBlobs>();
    try (var cursor = view.cursor(RowKeys.objects(BUCKET))) {
      cursor.seek(RowKeys.objects(BUCKET));
      new VersionBlobsReader(BUCKET, Assertions::fail).object(view, cursor, page);
    }
    return page.getFirst();
  }
}
