package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PartReadersTest {
  private static final List<Extent> PARTS =
      IntStream.rangeClosed(1, 4)
          .mapToObj(number -> Samples.extent(number, number, 10, Samples.run(number)))
          .toList();

  private long now;
  private final MemoryBlobStore blobs = new MemoryBlobStore();
  private final PartReaders readers =
      new PartReaders(blobs, new Scope.Region(), Slice.of(PARTS, 5, 30), () -> now);

  private BlobReader open(int index) {
    return readers.open(index, (Extent.Blob) PARTS.get(index).location());
  }

  @Test
  void wholePartsAreAnnouncedToTheirReaders() {
    var opened = IntStream.range(0, PARTS.size()).mapToObj(this::open).toList();
    assertEquals(opened.subList(1, 3), blobs.announced);
  }

  @Test
  void slowDownloadAnnouncesNoMore() {
    open(0);
    now += PartReaders.PART_TIME_MAX.toNanos();
    assertEquals(List.of(open(1)), blobs.announced);
  }
}
