package coffer.lab.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.ClusterUnderTest.Credentials;
import coffer.lab.cluster.RootClient;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.Gateway;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.Traffic;
import coffer.lab.gateway.Zone;
import coffer.lab.report.Recorder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests pass the gateway to a store that then loses or changes their objects. */
@Timeout(120)
final class ObjectCheckTest {
  private static final String CHANGED = " differs from the last write";

  @TempDir private Path folder;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final BlockingQueue<RequestRecord> records = new LinkedBlockingQueue<>();
  private FakeStore store;
  private Recorder recorder;
  private Gateway gateway;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
    recorder = new Recorder(folder.resolve("requests.jsonl"));
    var zones = List.of(new Zone("zone1-az1", List.of(store.address())));
    gateway =
        Gateway.start(
            zones, 0, new Traffic(1), (record, _) -> records.add(record), any -> Optional.empty());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    gateway.close();
    recorder.close();
    store.close();
  }

  @Test
  void objectsAreReadToTheirEndAndCompared() throws Exception {
    for (var key : List.of("whole", "changed", "gone", "damaged", "cut", "refused")) {
      send("PUT", "/b/" + key, "written");
    }
    store.holds("/b/whole", "written");
    store.holds("/b/changed", "writtem");
    store.refuses("GET /b/gone", 404, "NoSuchKey");
    store.refuses("GET /b/damaged", 500, "InternalError");
    store.answer("GET /b/cut", new FakeStore.Answer(200, "writ", 3));
    store.refuses("GET /b/refused", 400, "InvalidRequest");
    var missing =
        List.of(
            "b/changed" + CHANGED,
            "b/gone answers 404 NoSuchKey",
            "b/damaged answers 500 InternalError",
            "b/cut cannot be read completely",
            "b/refused answers 400 InvalidRequest");
    assertEquals(new CheckedObjects(6, 6, 0, missing), check());
  }

  @Test
  void contentIsKnownHoweverItWasWritten() throws Exception {
    var chunks = "2;chunk-signature=00\r\nab\r\n2\r\ncd\r\n0\r\nx-amz-checksum-crc32:AA==\r\n\r\n";
    var stream = new ByteArrayInputStream(chunks.getBytes(StandardCharsets.UTF_8));
    send(
        "PUT",
        "/b/chunked",
        BodyPublishers.ofInputStream(() -> stream),
        "x-amz-content-sha256",
        "STREAMING-UNSIGNED-PAYLOAD-TRAILER");
    send("PUT", "/b/parts?uploadId=u&partNumber=3", "cd");
    send("PUT", "/b/parts?uploadId=u&partNumber=2", "left out");
    send("PUT", "/b/parts?partNumber=1&uploadId=u", "ab");
    var listed = "<C><PartNumber>1</PartNumber><PartNumber>3</PartNumber></C>";
    send("POST", "/b/parts?uploadId=u", listed);
    send("PUT", "/b/appended", "ab");
    send("PUT", "/b/appended", "cd", "x-amz-write-offset-bytes", "2");
    send("PUT", "/b/copied", "", "x-amz-copy-source", "b/parts");
    send("PUT", "/b/old%20name", "abcd");
    send("PUT", "/b/renamed?renameObject", "", "x-amz-rename-source", "/old%20name");
    send("PUT", "/b/renamed?encryption", "<ObjectEncryption/>");
    var keys = List.of("chunked", "parts", "appended", "copied", "renamed");
    keys.forEach(key -> store.holds("/b/" + key, "abcd"));
    assertEquals(new CheckedObjects(5, 5, 0, List.of()), check());
    keys.forEach(key -> store.holds("/b/" + key, "cdab"));
    assertEquals(keys.stream().map(key -> "b/" + key + CHANGED).toList(), check().missing());
  }

  @Test
  void onlyObjectsThatWereDeletedAreSpared() throws Exception {
    for (var key : List.of("a&b", "protected", "other")) {
      send("PUT", "/b/" + key, "written");
    }
    send("POST", "/b?delete", "<Delete><Object><Key>a&amp;b</Key></Object></Delete>");
    store.refuses("DELETE /b/protected", 403, "AccessDenied");
    send("DELETE", "/b/protected", "");
    store.refuses("DELETE /b", 409, "BucketNotEmpty");
    send("DELETE", "/b", "");
    assertEquals(List.of("b/protected" + CHANGED, "b/other" + CHANGED), check().missing());
  }

  @Test
  void objectsOfFormsAndThoseOnlyReadMustBeThereToo() throws Exception {
    var form =
        """
        --x\r
        Content-Disposition: form-data; name="key"\r
        \r
        in/${filename}\r
        --x\r
        Content-Disposition: form-data; name="file"; filename="posted"\r
        \r
        data\r
        --x--\
        """;
    send("POST", "/b", form);
    send("GET", "/b/read", "", "Authorization", "signed");
    assertEquals(new CheckedObjects(2, 0, 0, List.of()), check());
    store.refuses("GET /b/in/posted", 404, "NoSuchKey");
    store.refuses("GET /b/read", 404, "NoSuchKey");
    assertEquals(2, check().missing().size());
  }

  @Test
  void aWriteWithoutASuccessLeavesOneOfTwoContents() throws Exception {
    send("PUT", "/b/k", "first");
    store.refuses("PUT /b/k", 500, "InternalError");
    send("PUT", "/b/k", "second");
    for (var content : List.of("first", "second", "third")) {
      store.holds("/b/k", content);
      assertEquals(content.equals("third"), !check().missing().isEmpty(), content);
    }
  }

  @Test
  void anErrorAfterTheStatus200IsAFailure() throws Exception {
    store.answer(
        "PUT /b/copy", new FakeStore.Answer(200, "  <Error><Code>InternalError</Code></Error>", 0));
    var attempt = send("PUT", "/b/copy", "", "x-amz-copy-source", "b/k");
    assertTrue(attempt.failed());
    assertEquals("InternalError", attempt.error());
    assertEquals(0, check().checked());
  }

  @Test
  void aCustomersKeyIsUsedAndNotWrittenDown() throws Exception {
    var attempt = send("PUT", "/b/k", "", "x-amz-server-side-encryption-customer-key", "secret");
    assertEquals(new CheckedObjects(1, 1, 0, List.of()), check());
    assertEquals("secret", store.customerKeys().get("GET /b/k"));
    recorder.flush();
    assertFalse((attempt + Files.readString(folder.resolve("requests.jsonl"))).contains("secret"));
  }

  @Test
  void aPolicyThatDemandsHttpsLosesNoObject() throws Exception {
    for (var key : List.of("whole", "changed", "denied")) {
      send("PUT", "/b/" + key, "written");
    }
    store.demandsHttps();
    store.holds("/b/whole", "written");
    store.refuses("GET /b/denied", 403, "AccessDenied");
    assertEquals(
        List.of("b/changed" + CHANGED, "b/denied answers 403 AccessDenied"), check().missing());
  }

  @Test
  void objectsOfAnAccessPointAreReadFromItsBucket() throws Exception {
    var places =
        List.of("in-000000000000/whole", "in-000000000000/changed", "gone-000000000000/whole");
    for (var place : places) {
      send("PUT", "/" + place, "written");
      store.refuses("GET /" + place, 404, "NoSuchBucket");
    }
    store.holds("/v20180820/accesspoint/in", "<R><Name>in</Name><Bucket>b</Bucket></R>");
    store.refuses("GET /v20180820/accesspoint/gone", 404, "NoSuchAccessPoint");
    store.holds("/b/whole", "written");
    assertEquals(
        List.of(places.get(1) + CHANGED, places.get(2) + " answers 404 NoSuchBucket"),
        check().missing());
  }

  private CheckedObjects check() throws IOException {
    var root = new RootClient(List.of(gateway.endpoint()), new Credentials("id", "key"));
    return new ObjectCheck(root).check(recorder.written());
  }

  private RequestRecord send(String method, String path, String body, String... header)
      throws Exception {
    return send(method, path, BodyPublishers.ofString(body), header);
  }

  private RequestRecord send(String method, String path, BodyPublisher body, String... header)
      throws Exception {
    var request = HttpRequest.newBuilder(gateway.endpoint().resolve(path)).method(method, body);
    if (header.length > 0) {
      request.headers(header);
    }
    client.send(request.build(), BodyHandlers.discarding());
    var attempt = records.take();
    recorder.begun();
    recorder.completed(attempt, Execution.NONE);
    return attempt;
  }
}
