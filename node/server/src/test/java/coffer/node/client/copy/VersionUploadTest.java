package coffer.node.client.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.client.SignedClient;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.ObjectInfo;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class VersionUploadTest {
  private static final String TAGS = "x-amz-tagging";
  private static final byte[] BEGUN =
      "<InitiateMultipartUploadResult><Key>\u0001</Key><UploadId>1</UploadId></InitiateMultipartUploadResult>"
          .getBytes(StandardCharsets.UTF_8);

  /** Else the version would count as sent with tags that the destination never got. */
  @Test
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
    var keys = new SignedClient.Keys("AKID", "secret", Optional.empty());
    Original unreadable =
        (_, _) -> {
          throw new StoreException(Failure.UNAVAILABLE);
        };
    try (var client = new SignedClient(url, "us-east-1", () -> keys, Optional.empty())) {
      var upload = new VersionUpload(client, "/b/k", VersionUpload.Policy.ONE_ATTEMPT);
      for (var tags : List.of("a=1", "a=1", "a=2")) {
        var request =
            new VersionUpload.Request(
                Map.of(),
                Map.of(TAGS, tags),
                3,
                List.of(new ObjectInfo.PartInfo(1, 3, Optional.empty())),
                Optional.empty(),
                unreadable);
        assertThrows(StoreException.class, () -> upload.send(request));
      }
    } finally {
      server.stop(0);
    }
    assertEquals(List.of("POST[a=1]", "DELETE[]", "POST[a=2]"), seen);
  }

  @Test
  void partsWithChecksumsHaveNoGapsExceptInAnImport() {
    var sum =
        Optional.of(new Checksum(ChecksumAlgorithm.CRC32, Checksum.Type.COMPOSITE, "AAAAAA=="));
    var gaps = List.of(new ObjectInfo.PartInfo(2, 5, sum), new ObjectInfo.PartInfo(7, 3, sum));
    Original unread = (_, _) -> _ -> {};
    assertEquals(
        List.of(new ObjectInfo.PartInfo(1, 5, sum), new ObjectInfo.PartInfo(2, 3, sum)),
        new VersionUpload.Request(Map.of(), Map.of(), 8, gaps, sum, unread).parts());
    assertEquals(
        gaps,
        new VersionUpload.Request(Map.of("import", ""), Map.of(), 8, gaps, sum, unread).parts());
  }
}
