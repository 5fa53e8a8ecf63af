package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.node.peer.ReleasedMessages;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The calls of the index and their replies between nodes of two releases. */
final class ReleasedCallsTest {
  private final CBORMapper cbor = new CBORMapper();

  @Test
  void releasedCallsAreReadAndWrittenAsTheyWere() throws IOException {
    var released = ReleasedMessages.of("call");
    assertFalse(released.isEmpty());
    for (var message : released) {
      var sent = IndexCodec.decodeCall(message.bytes());
      assertEquals(message.name(), sent.call().getClass().getSimpleName());
      assertKept(message, IndexCodec.encode(sent.call(), sent.callId()));
    }
  }

  @Test
  void releasedRepliesAreReadAndWrittenAsTheyWere() throws IOException {
    var released = ReleasedMessages.of("reply");
    assertFalse(released.isEmpty());
    for (var message : released) {
      var reply = IndexCodec.decodeReply(message.bytes());
      assertEquals(message.name(), reply.getClass().getSimpleName());
      assertKept(message, IndexCodec.encode(reply));
    }
  }

  @Test
  void algorithmsThatTheFirstReleaseLacksDoNotSpoilItsListings() throws IOException {
    var checksum = new Checksum(ChecksumAlgorithm.MD5, Checksum.Type.COMPOSITE, "abc=-2");
    var part = new Uploads.Part(1, 2, "e", Samples.NOW, Optional.of(checksum));
    var parts = new IndexReply.Parts(List.of(part));
    var bytes = IndexCodec.encode(parts);
    assertEquals(parts, IndexCodec.decodeReply(bytes));
    assertEquals("SHA256", cbor.readTree(bytes).at("/parts/0/checksum/algorithm").asText());
    var upload = Samples.upload("k", "u", Objects.EtagRule.MD5, Optional.of(checksum)).upload();
    var uploads =
        new IndexReply.UploadListing(
            new Uploads.Listing(List.of(upload), List.of(), Optional.empty(), Optional.empty()));
    bytes = IndexCodec.encode(uploads);
    assertEquals(uploads, IndexCodec.decodeReply(bytes));
    assertTrue(cbor.readTree(bytes).at("/listing/uploads/0/checksumAlgorithm").isNull());
  }

  private void assertKept(ReleasedMessages.Message released, byte[] now) throws IOException {
    ReleasedMessages.assertKept(
        released.name(), cbor.readTree(released.bytes()), cbor.readTree(now));
  }
}
