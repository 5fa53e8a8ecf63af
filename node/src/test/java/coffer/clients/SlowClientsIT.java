package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** More paused transfers than a node has buffers for, of coded objects in a public bucket. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SlowClientsIT {
  private static final String BUCKET = "public";
  private static final byte[] CONTENT = Bytes.of(1, (5 << 20) + 77);

  /** The heap of this test has buffers for about 80 downloads. */
  private static final int PLAYERS = 120;

  /** About a dozen of them may keep their chunks in memory. */
  private static final int UPLOADS = 20;

  private final List<Socket> clients = new ArrayList<>();
  private StartedServer node;
  private S3Client s3;
  private Path folder;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    var drives = IntStream.range(0, 5).mapToObj(drive -> "--drive=" + folder.resolve("d" + drive));
    node = StartedServer.embeddedIn(folder.resolve("data"), drives.toArray(String[]::new));
    s3 = node.s3();
    s3.createBucket(b -> b.bucket(BUCKET));
    s3.deletePublicAccessBlock(b -> b.bucket(BUCKET));
    var policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
          "Action": ["s3:GetObject", "s3:PutObject"], "Resource": "arn:aws:s3:::public/*"}]}
        """;
    s3.putBucketPolicy(b -> b.bucket(BUCKET).policy(policy));
  }

  @AfterEach
  void transfersEndWithTheirConnections() throws Exception {
    for (var client : clients) {
      client.close();
    }
    clients.clear();
    awaitSlow(0);
    await(0, this::spools);
  }

  @AfterAll
  void stop() throws IOException {
    s3.close();
    node.close();
  }

  @Test
  void pausedPlayersHoldNoPlaceAndResume() throws Exception {
    writeAndRead("film");
    while (clients.size() < PLAYERS) {
      send("GET /public/film", "");
    }
    for (var player : clients) {
      assertEquals(200, status(player));
    }
    awaitSlow(PLAYERS);
    writeAndRead("backup");
    for (var player : List.of(clients.getFirst(), clients.getLast())) {
      assertArrayEquals(CONTENT, player.getInputStream().readNBytes(CONTENT.length));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "chunked", "part", "form"})
  void pausedUploadWaitsOnADriveAndResumes(String kind) throws Exception {
    while (clients.size() < UPLOADS) {
      send("PUT /public/other", "Content-Length: 9000000\r\n");
    }
    awaitSlow(UPLOADS);
    var upload = s3.createMultipartUpload(b -> b.bucket(BUCKET).key(kind)).uploadId();
    var field = "--x\r\nContent-Disposition: form-data; name=";
    var framing =
        switch (kind) {
          case "chunked" -> List.of("%x\r\n".formatted(CONTENT.length), "\r\n0\r\n\r\n");
          case "form" ->
              List.of(
                  field + "\"key\"\r\n\r\nform\r\n" + field + "\"file\"; filename=\"f\"\r\n\r\n",
                  "\r\n--x--\r\n");
          default -> List.of("", "");
        };
    var length = "Content-Length: " + (CONTENT.length + String.join("", framing).length()) + "\r\n";
    var client =
        switch (kind) {
          case "chunked" -> send("PUT /public/chunked", "Transfer-Encoding: chunked\r\n");
          case "form" ->
              send("POST /public", length + "Content-Type: multipart/form-data; boundary=x\r\n");
          case "part" -> send("PUT /public/part?partNumber=1&uploadId=" + upload, length);
          default -> send("PUT /public/put", length);
        };
    int first = 300_000;
    write(client, framing.getFirst());
    client.getOutputStream().write(CONTENT, 0, first);
    await(1, this::spools);
    client.getOutputStream().write(CONTENT, first, CONTENT.length - first);
    write(client, framing.getLast());
    assertEquals(kind.equals("form") ? 204 : 200, status(client));
    if (kind.equals("part")) {
      var etag =
          s3.listParts(b -> b.bucket(BUCKET).key(kind).uploadId(upload)).parts().getFirst().eTag();
      var part = CompletedPart.builder().partNumber(1).eTag(etag).build();
      s3.completeMultipartUpload(
          b -> b.bucket(BUCKET).key(kind).uploadId(upload).multipartUpload(u -> u.parts(part)));
    }
    assertStored(kind);
  }

  private void writeAndRead(String key) {
    s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(CONTENT));
    assertStored(key);
  }

  private void assertStored(String key) {
    assertArrayEquals(CONTENT, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray());
  }

  private Socket send(String request, String headers) throws IOException {
    var client = new Socket();
    clients.add(client);
    client.setReceiveBufferSize(65_536);
    client.setSoTimeout(60_000);
    client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()));
    write(client, request + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + headers + "\r\n");
    return client;
  }

  private static void write(Socket client, String text) throws IOException {
    client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Reads the head of a response. */
  private static int status(Socket client) throws IOException {
    var head = new StringBuilder();
    var in = new DataInputStream(client.getInputStream());
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.readByte());
    }
    return Integer.parseInt(head.substring(9, 12));
  }

  /** The number of unfinished files with content on all drives. */
  private long spools() {
    return Stream.of(folder.toFile().listFiles())
        .flatMap(drive -> Stream.ofNullable(new File(drive, "chunks/blobs/new").listFiles()))
        .flatMap(Stream::of)
        .filter(file -> file.length() > 0)
        .count();
  }

  private void awaitSlow(int transfers) throws Exception {
    await(transfers, () -> (long) node.metric("coffer_admission_slow"));
    await(0, () -> (long) node.metric("coffer_admission_running"));
  }

  private static void await(long expected, Callable<Long> actual) throws Exception {
    long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (actual.call() != expected && System.nanoTime() < deadline) {
      Thread.sleep(100);
    }
    assertEquals(expected, actual.call());
  }
}
