package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** SIGTERM while requests are in flight. */
final class StopIT {
  private static final int BYTES = 1 << 20;

  /** This is more than the buffers of a connection hold. */
  private static final int DOWNLOAD_BYTES = 24 << 20;

  /** A body whose second half is sent when it is let go. */
  @SuppressWarnings("InputStreamSlowMultibyteRead")
  private static final class HeldBody extends InputStream {
    private final CountDownLatch half = new CountDownLatch(1);
    private final CountDownLatch rest = new CountDownLatch(1);
    private final byte[] content = Bytes.of(5, BYTES);
    private int position;

    @Override
    public int read() throws IOException {
      if (position == BYTES / 2) {
        half.countDown();
        await(rest);
      }
      return position == BYTES ? -1 : content[position++] & 0xff;
    }

    static void await(CountDownLatch latch) throws IOException {
      try {
        assertTrue(latch.await(20, TimeUnit.SECONDS), "waited for nothing");
      } catch (InterruptedException interrupted) {
        throw new IOException(interrupted);
      }
    }
  }

  @Test
  void nodeTurnsUnreadyServesOnAndCompletesRequestsInProgress() throws Exception {
    try (var server =
            StartedServer.startWith(
                Map.of("COFFER_DRAIN_DELAY", "3s", "COFFER_DRAIN_TIMEOUT", "1h"));
        var s3 = server.s3()) {
      var bucket = DirectoryBuckets.create(s3, "stopping");
      var body = new HeldBody();
      var put =
          CompletableFuture.supplyAsync(
              () ->
                  s3.putObject(
                      b -> b.bucket(bucket).key("k"), RequestBody.fromInputStream(body, BYTES)),
              Thread::startVirtualThread);
      HeldBody.await(body.half);
      assertEquals(Optional.empty(), connectionHeader(s3));
      var exit = stopping(server);
      server.awaitOutput("coffer: stopping");
      assertEquals(503, readinessAfter(200, server));
      // The first answer closes the pooled connection, so the second needs a new one.
      assertEquals(Optional.of("close"), connectionHeader(s3));
      assertEquals(Optional.of("close"), connectionHeader(s3));
      assertThrows(IOException.class, () -> readinessAfter(503, server));
      assertFalse(exit.isDone());
      body.rest.countDown();
      put.get(20, TimeUnit.SECONDS);
      exit.get(30, TimeUnit.SECONDS);
      server.startAgainEmbedded();
      assertArrayEquals(
          Bytes.of(5, BYTES), s3.getObjectAsBytes(b -> b.bucket(bucket).key("k")).asByteArray());
    }
  }

  @Test
  void downloadInProgressCompletesAfterThePortHasClosed() throws Exception {
    try (var server = StartedServer.embeddedWith(Map.of("COFFER_DRAIN_TIMEOUT", "1m"));
        var s3 = server.s3();
        var download = pausedDownload(s3)) {
      var exit = stopping(server);
      assertThrows(TimeoutException.class, () -> exit.get(2, TimeUnit.SECONDS));
      assertArrayEquals(Bytes.of(6, DOWNLOAD_BYTES), download.readAllBytes());
      exit.get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void stalledDownloadIsCutOffAtTheTimeout() throws Exception {
    try (var server = StartedServer.embeddedWith(Map.of("COFFER_DRAIN_TIMEOUT", "200ms"));
        var s3 = server.s3()) {
      var download = pausedDownload(s3);
      // The default timeout would take longer than this.
      stopping(server).get(9, TimeUnit.SECONDS);
      assertThrows(IOException.class, download::readAllBytes);
    }
  }

  private static InputStream pausedDownload(S3Client s3) {
    s3.createBucket(b -> b.bucket("films"));
    s3.putObject(
        b -> b.bucket("films").key("k"), RequestBody.fromBytes(Bytes.of(6, DOWNLOAD_BYTES)));
    return s3.getObject(b -> b.bucket("films").key("k"));
  }

  private static Optional<String> connectionHeader(S3Client s3) {
    return s3.listBuckets().sdkHttpResponse().firstMatchingHeader("Connection");
  }

  /** Asks {@code /-/ready} until it answers with another status, and returns that. */
  private static int readinessAfter(int earlier, StartedServer server) throws Exception {
    var url = server.endpoint().resolve("/-/ready").toURL();
    for (int attempt = 0; attempt < 400; attempt++) {
      var probe = (HttpURLConnection) url.openConnection();
      int status = probe.getResponseCode();
      probe.disconnect();
      if (status != earlier) {
        return status;
      }
      Thread.sleep(50);
    }
    throw new AssertionError("/-/ready still answers " + earlier);
  }

  private static CompletableFuture<Void> stopping(StartedServer server) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            server.stop();
          } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
          }
        },
        Thread::startVirtualThread);
  }
}
