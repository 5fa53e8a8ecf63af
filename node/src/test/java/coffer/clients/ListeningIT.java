package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** The events that requests cause, as a client sees them that listens like {@code mc watch}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
final class ListeningIT {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final RequestBody BODY = RequestBody.fromString("meow");
  private static final String QUERY =
      "?events=s3%3AObjectCreated%3A%2A&events=s3%3AObjectRemoved%3A%2A&ping=1&prefix=in&suffix=";

  private StartedServer server;
  private S3Client s3;

  @BeforeAll
  void start() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
  }

  @AfterAll
  void stop() throws Exception {
    s3.close();
    server.close();
  }

  private HttpResponse<Stream<String>> listen(String bucket, boolean signed) throws Exception {
    var target = "/" + bucket + QUERY;
    var request = HttpRequest.newBuilder(server.endpoint().resolve(target));
    var headers =
        signed
            ? new RawClient(server.endpoint()).unsignedPayload("GET", target)
            : Map.<String, String>of();
    headers.entrySet().stream()
        .filter(header -> !header.getKey().equalsIgnoreCase("host"))
        .forEach(header -> request.header(header.getKey(), header.getValue()));
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofLines());
  }

  /** The lines after the first keep-alive. */
  private static Iterator<String> begun(Stream<String> lines) {
    var rest = lines.iterator();
    assertEquals("{\"Records\":null}", rest.next());
    return rest;
  }

  private static JsonNode expect(Iterator<String> lines, String name, String key)
      throws IOException {
    JsonNode record;
    do {
      record = new ObjectMapper().readTree(lines.next()).at("/Records/0");
    } while (record.isMissingNode());
    assertEquals("s3:" + name, record.get("eventName").asText());
    assertEquals(key, record.at("/s3/object/key").asText());
    return record;
  }

  private void allowEverybody(String bucket, String action, String resource) {
    var policy =
        """
        {"Statement":{"Effect":"Allow","Principal":"*","Action":"%s","Resource":"arn:aws:s3:::%s"}}\
        """
            .formatted(action, resource);
    s3.deletePublicAccessBlock(b -> b.bucket(bucket));
    s3.putBucketPolicy(b -> b.bucket(bucket).policy(policy));
  }

  private int post(String bucket, String key) throws Exception {
    var form =
        ("--b\r\n"
                + "Content-Disposition: form-data; name=\"key\"\r\n\r\n"
                + "%s\r\n"
                + "--b\r\n"
                + "Content-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n"
                + "x\r\n"
                + "--b--\r\n")
            .formatted(key);
    var request =
        HttpRequest.newBuilder(server.endpoint().resolve("/" + bucket))
            .header("Content-Type", "multipart/form-data; boundary=b")
            .POST(HttpRequest.BodyPublishers.ofString(form, UTF_8));
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  @Test
  void eachChangeHasItsEventAndARefusedOneNone() throws Exception {
    var bucket = "changes";
    var key = "in/\"ä\" +\n";
    s3.createBucket(b -> b.bucket(bucket));
    allowEverybody(bucket, "s3:PutObject", bucket + "/*");
    try (var answer = listen(bucket, true).body()) {
      var lines = begun(answer);
      var put = s3.putObject(b -> b.bucket(bucket).key(key), BODY);
      var first = expect(lines, "ObjectCreated:Put", key);
      assertEquals(put.eTag(), '"' + first.at("/s3/object/eTag").asText() + '"');
      assertEquals(
          put.responseMetadata().requestId(),
          first.at("/responseElements/x-amz-request-id").asText());

      assertThrows(
          S3Exception.class,
          () -> s3.putObject(b -> b.bucket(bucket).key(key).ifNoneMatch("*"), BODY));
      s3.putObject(b -> b.bucket(bucket).key("out"), BODY);
      s3.deleteObject(b -> b.bucket(bucket).key("in/absent"));
      assertEquals(204, post(bucket, "in/posted"));
      expect(lines, "ObjectCreated:Post", "in/posted");

      s3.copyObject(
          b ->
              b.sourceBucket(bucket)
                  .sourceKey("out")
                  .destinationBucket(bucket)
                  .destinationKey(key));
      expect(lines, "ObjectCreated:Copy", key);

      var id = s3.createMultipartUpload(b -> b.bucket(bucket).key(key)).uploadId();
      var etag = s3.uploadPart(b -> b.bucket(bucket).key(key).uploadId(id).partNumber(1), BODY);
      var part = CompletedPart.builder().partNumber(1).eTag(etag.eTag()).build();
      s3.completeMultipartUpload(
          b -> b.bucket(bucket).key(key).uploadId(id).multipartUpload(m -> m.parts(part)));
      expect(lines, "ObjectCreated:CompleteMultipartUpload", key);

      var tag = Tag.builder().key("a").value("b").build();
      s3.putObjectTagging(b -> b.bucket(bucket).key(key).tagging(t -> t.tagSet(tag)));
      expect(lines, "ObjectCreated:PutTagging", key);

      s3.deleteObject(b -> b.bucket(bucket).key(key));
      var last = expect(lines, "ObjectRemoved:Delete", key).at("/s3/object/sequencer").asText();
      assertTrue(first.at("/s3/object/sequencer").asText().compareTo(last) < 0);
    }
  }

  @Test
  void answerEndsWithThePermission() throws Exception {
    var bucket = "revoked";
    s3.createBucket(b -> b.bucket(bucket));
    assertEquals(403, listen(bucket, false).statusCode());
    allowEverybody(bucket, "s3:ListenBucketNotification", bucket);
    try (var answer = listen(bucket, false).body()) {
      var lines = begun(answer);
      s3.putObject(b -> b.bucket(bucket).key("in"), BODY);
      expect(lines, "ObjectCreated:Put", "in");
      s3.deleteBucketPolicy(b -> b.bucket(bucket));
      lines.forEachRemaining(line -> assertFalse(line.contains("eventName"), line));
    }
    assertEquals(403, listen(bucket, false).statusCode());
  }
}
