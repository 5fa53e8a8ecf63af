package coffer.node.backup.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.record.Samples;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Bound;
import coffer.store.event.Site;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class UploadTest {
  private static final String TAGS = "x-amz-tagging";
  private static final byte[] BEGUN =
      "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>"
          .getBytes(StandardCharsets.UTF_8);

  /** A version of one part, whose reads fail as in an outage. */
  private record Unreadable() implements Objects.Handle {
    @Override
    public ObjectInfo info() {
      var encryption = Samples.info("k", 3, "e").encryption();
      var parts = List.of(new ObjectInfo.PartInfo(1, 3, Optional.empty()));
      return new ObjectInfo(
          "k", 3, "e-1", Samples.NOW, Map.of(), encryption, Optional.empty(), parts);
    }

    @Override
    public CompletionStage<Plaintext> read(long from, long length, Requester requester) {
      return CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE));
    }
  }

  /** Else the version would count as sent with tags that the destination never got. */
  @Test
  @SuppressWarnings("NullAway") // No read gets as far as the objects or their streams.
  void resumesOnlyWhileTheVersionIsTheSame() throws IOException {
    var seen = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var tags = exchange.getRequestHeaders().getOrDefault(TAGS, List.of());
            seen.add(exchange.getRequestMethod() + tags);
            exchange.sendResponseHeaders(200, BEGUN.length);
            exchange.getResponseBody().write(BEGUN);
          }
        });
    server.start();
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    var site =
        new Site("far", url, "us-east-1", "AKID", new byte[0], null, 0, List.of(), Bound.USUAL);
    var link = new Link(site, "secret", node -> false);
    try {
      var upload =
          new Upload(link, new LocalBucket(Samples.bucket("general", 1), null, null), "/b/k");
      for (var tags : List.of("a=1", "a=1", "a=2")) {
        var request = new Upload.Request(new Unreadable(), Map.of(), Map.of(TAGS, tags), false);
        assertThrows(StoreException.class, () -> upload.send(request));
      }
    } finally {
      link.close();
      server.stop(0);
    }
    assertEquals(List.of("POST[a=1]", "DELETE[]", "POST[a=2]"), seen);
  }
}
