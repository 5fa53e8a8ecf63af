package coffer.store.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.store.identity.CanonicalId;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests of the JSON of events. */
final class EventMessageTest {
  private static final String KEY = "a/b c+\"ä\n";

  private static Entry entry(EventType type, boolean written) {
    var content =
        new Event.Content(3, "e7", Map.of("content-type", "text/plain", "x-amz-meta-a-b", "\""));
    return new Entry(
        255,
        new Event(
            type,
            Instant.parse("2026-01-01T00:00:00Z"),
            new Event.Source("photos", "id", "000000000000", "us-east-1"),
            "rule",
            KEY,
            Optional.of("v1").filter(id -> written),
            Optional.of(content).filter(any -> written),
            new Origin("PutObject", "AIDA", "192.0.2.1", "R1")));
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  @Test
  void failedReplicationNamesRuleDestinationAndReason() throws IOException {
    var of = entry(EventType.REPLICATION_FAILED, true).event();
    var failure = new ReplicationFailure("\"all\"", "copy", Instant.EPOCH, "DstKmsKeyNotFound");
    var event =
        new Event(
            of.type(),
            of.time(),
            of.bucket(),
            of.rule(),
            KEY,
            of.versionId(),
            of.content(),
            of.origin(),
            Optional.of(failure));
    var expected =
        """
        {"replicationRuleId": "\\"all\\"", "destinationBucket": "arn:aws:s3:::copy",
         "s3Operation": "OBJECT_PUT", "requestTime": "1970-01-01T00:00:00.000Z",
         "failureReason": "DstKmsKeyNotFound"}\
        """;
    assertEquals(
        json(expected),
        json(EventMessage.aws(new Entry(1, event))).at("/Records/0/replicationEventData"));
  }

  @Test
  void messageOfAws() throws IOException {
    var expected =
        """
        {"Records": [{"eventVersion": "2.1", "eventSource": "aws:s3", "awsRegion": "us-east-1",
          "eventTime": "2026-01-01T00:00:00.000Z", "eventName": "ObjectCreated:Put",
          "userIdentity": {"principalId": "AIDA"},
          "requestParameters": {"sourceIPAddress": "192.0.2.1"},
          "responseElements": {"x-amz-request-id": "R1", "x-amz-id-2": "coffer/R1"},
          "s3": {"s3SchemaVersion": "1.0", "configurationId": "rule",
            "bucket": {"name": "photos", "ownerIdentity": {"principalId": "OWNER"},
              "arn": "arn:aws:s3:::photos"},
            "object": {"key": "a/b+c%2B%22%C3%A4%0A", "size": 3, "eTag": "e7", "versionId": "v1",
              "sequencer": "00000000000000FF"}}}]}\
        """
            .replace("OWNER", CanonicalId.of("000000000000"));
    assertEquals(json(expected), json(EventMessage.aws(entry(EventType.PUT, true))));
    assertEquals(
        2,
        json(EventMessage.aws(entry(EventType.DELETE, false))).at("/Records/0/s3/object").size());
  }

  @Test
  void messageOfMinio() throws IOException {
    var message = json(EventMessage.minio(entry(EventType.PUT_TAGS, true)));
    assertEquals("s3:ObjectCreated:PutTagging", message.get("EventName").asText());
    assertEquals("photos/" + KEY, message.get("Key").asText());
    var object = message.at("/Records/0/s3/object");
    assertEquals("a%2Fb+c%2B%22%C3%A4%0A", object.get("key").asText());
    assertEquals("text/plain", object.get("contentType").asText());
    assertEquals("\"", object.at("/userMetadata/X-Amz-Meta-A-B").asText());
  }

  @Test
  void listenerGetsAnyKeyOnOneLine() throws IOException {
    var line = EventMessage.listened(entry(EventType.EXPIRATION, false));
    assertFalse(line.contains("\n"));
    assertEquals(KEY, json(line).at("/Records/0/s3/object/key").asText());
    assertEquals("s3:ObjectRemoved:Delete", json(line).at("/Records/0/eventName").asText());
  }

  @Test
  void testHasNoRecords() throws IOException {
    var expected =
        """
        {"Service": "Amazon S3", "Event": "s3:TestEvent", "Time": "2026-01-01T00:00:00.000Z",
          "Bucket": "photos", "RequestId": "R1", "HostId": "coffer/R1"}\
        """;
    assertEquals(json(expected), json(EventMessage.aws(entry(EventType.TEST, false))));
  }
}
