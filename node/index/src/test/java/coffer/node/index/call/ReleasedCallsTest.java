package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.peer.ReleasedMessages;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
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
  void checksumsInTheCodedFormAreRead() {
    var coded = ReleasedMessages.of("coded");

    var parts = (IndexReply.Parts) IndexCodec.decodeReply(coded.getFirst().bytes());
    var uploads = (IndexReply.UploadListing) IndexCodec.decodeReply(coded.getLast().bytes());

    assertEquals(
        Optional.of(new Checksum(ChecksumAlgorithm.MD5, Checksum.Type.COMPOSITE, "abc=-2")),
        parts.parts().getFirst().checksum());
    assertEquals(
        Optional.of(ChecksumAlgorithm.MD5),
        uploads.listing().uploads().getFirst().checksumAlgorithm());
  }

  private void assertKept(ReleasedMessages.Message released, byte[] now) throws IOException {
    ReleasedMessages.assertKept(
        released.name(), cbor.readTree(released.bytes()), cbor.readTree(now));
  }
}
