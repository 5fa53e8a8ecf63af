package coffer.http.s3.operation.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Body;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

final class PartBodyTest {
  /** A part that the client sent with a CRC32. */
  private record Sent() implements Body {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(3);
    }

    @Override
    public Source<ByteString, NotUsed> bytes() {
      return Source.from(List.of(ByteString.fromString("a"), ByteString.fromString("aa")));
    }

    @Override
    public Optional<ByteString> whole() {
      return Optional.of(ByteString.fromString("aaa"));
    }

    @Override
    public CompletionStage<Digests> digests() {
      var crc32 = new Checksum(ChecksumAlgorithm.CRC32, Checksum.Type.FULL_OBJECT, "8AdyuQ==");
      return CompletableFuture.completedStage(
          new Digests(3, Optional.of(crc32), Optional.of("md5")));
    }
  }

  private static void assertCrc64(Body body) {
    assertEquals(
        new Body.Digests(
            3,
            Optional.of(
                new Checksum(
                    ChecksumAlgorithm.CRC64NVME, Checksum.Type.FULL_OBJECT, "Rnr2/5P7Gsk=")),
            Optional.of("md5")),
        body.digests().toCompletableFuture().join());
    assertEquals(
        List.of("CRC32 8AdyuQ==", "CRC32C 45fn2Q=="),
        body.otherChecksums().toCompletableFuture().join().stream()
            .map(other -> other.algorithm() + " " + other.value())
            .toList());
  }

  @Test
  void hasCrc64OfWholeBody() {
    var body = new PartBody(new Sent(), ChecksumAlgorithm.CRC32);
    assertEquals("aaa", body.whole().orElseThrow().utf8String());
    assertCrc64(body);
  }

  @Test
  void hasCrc64OfStreamedBody() {
    var system = ActorSystem.create();
    try {
      var body = new PartBody(new Sent(), ChecksumAlgorithm.CRC32);
      body.bytes().runWith(Sink.ignore(), system).toCompletableFuture().join();
      assertCrc64(body);
    } finally {
      system.terminate();
    }
  }
}
