package coffer.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import coffer.kms.envelope.Segments;
import org.junit.jupiter.api.Test;

final class CiphertextBuffersTest {
  private final CiphertextBuffers buffers = new CiphertextBuffers(2L * BlobStore.CHUNK_BYTES);

  @Test
  void returnedBufferIsReusedOnce() {
    for (int length : new int[] {BlobStore.CHUNK_BYTES, Segments.STORED_BYTES}) {
      var first = buffers.take(length);
      assertEquals(length, first.length);
      buffers.give(first);
      assertSame(first, buffers.take(length));
      assertNotSame(first, buffers.take(length));
    }
  }

  @Test
  void poolSizeIsLimited() {
    var arrays = new byte[3][];
    for (int number = 0; number < arrays.length; number++) {
      arrays[number] = buffers.take(BlobStore.CHUNK_BYTES);
    }
    for (var array : arrays) {
      buffers.give(array);
    }
    assertSame(arrays[0], buffers.take(BlobStore.CHUNK_BYTES));
    assertSame(arrays[1], buffers.take(BlobStore.CHUNK_BYTES));
    assertNotSame(arrays[2], buffers.take(BlobStore.CHUNK_BYTES));
  }

  @Test
  void otherLengthsAreAllocated() {
    var odd = buffers.take(5);
    assertEquals(5, odd.length);
    buffers.give(odd);
    assertNotSame(odd, buffers.take(5));
  }
}
