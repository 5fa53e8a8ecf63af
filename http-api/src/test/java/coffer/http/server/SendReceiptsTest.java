package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Tests through Pekko HTTP that receipts come, and never before the socket has the bytes. */
final class SendReceiptsTest {
  private static final int PIECES = 12;
  private static final int PIECE_BYTES = 1 << 20;

  private final AtomicInteger receipts = new AtomicInteger();

  private static byte[] piece(int number) {
    var bytes = new byte[PIECE_BYTES];
    Arrays.fill(bytes, (byte) number);
    return bytes;
  }

  private CompletionStage<S3Response> answer(S3Request request) {
    var pieces =
        Source.range(1, PIECES)
            .map(
                number -> {
                  var array = piece(number);
                  var element = ByteString.fromArrayUnsafe(array);
                  Runnable overwrite =
                      () -> {
                        Arrays.fill(array, (byte) 0);
                        receipts.incrementAndGet();
                      };
                  request.connection().whenSent(element, overwrite);
                  return element;
                });
    var content = new S3Response.Streamed((long) PIECES * PIECE_BYTES, pieces);
    return CompletableFuture.completedFuture(new S3Response(200, Map.of(), content));
  }

  @Test
  void pieceMayBeOverwrittenAtItsReceipt() throws Exception {
    var system = ActorSystem.create("send-receipts-test");
    var settings =
        new HttpServer.Settings("127.0.0.1", 0, List.of(), Optional.empty(), TrustedProxies.NONE);
    var server =
        HttpServer.bind(system, settings, this::answer, Optional.empty())
            .toCompletableFuture()
            .get();
    try (var client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      client.setSoTimeout(60_000);
      var request = "GET /b/k HTTP/1.1\r\nHost: s3.test\r\n\r\n";
      client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      var in = client.getInputStream();
      var head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) in.readNBytes(1)[0]);
      }
      for (int number = 1; number <= PIECES; number++) {
        assertArrayEquals(piece(number), in.readNBytes(PIECE_BYTES));
      }
      // A piece that has waited long for the client has been copied, and gets no receipt.
      assertTrue(receipts.get() > 0);
    } finally {
      server.terminate(Duration.ZERO).toCompletableFuture().get();
      system.terminate();
    }
  }
}
