package coffer.store.event;

import coffer.store.identity.CanonicalId;
import coffer.store.text.JsonLine;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.TreeMap;

/**
 * The JSON in which events reach their consumers, on one line. An entry always gives the same text.
 * See the AWS page "Event message structure".
 */
public final class EventMessage {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private EventMessage() {}

  /** The message as S3 sends it to a queue. */
  public static String aws(Entry entry) {
    var event = entry.event();
    var message = JsonNodeFactory.instance.objectNode();
    if (event.type() == EventType.TEST) {
      message
          .put("Service", "Amazon S3")
          .put("Event", "s3:TestEvent")
          .put("Time", TIME.format(event.time()))
          .put("Bucket", event.bucket().name())
          .put("RequestId", event.origin().requestId())
          .put("HostId", Origin.hostId(event.origin().requestId()));
      return JsonLine.text(message);
    }
    var record = addRecord(message, event, version(event.type()), "aws:s3");
    record.put("eventName", event.type().eventName());
    addDetails(record, entry, formEncoded(event.key()).replace("%2F", "/"));
    return JsonLine.text(message);
  }

  /** The message as MinIO posts it to a webhook. That of a test has no records. */
  public static String minio(Entry entry) {
    var event = entry.event();
    var message =
        JsonNodeFactory.instance
            .objectNode()
            .put("EventName", EventNames.ofMinio(event.type()))
            .put("Key", event.bucket().name() + "/" + event.key());
    if (event.type() == EventType.TEST) {
      message.putArray("Records");
    } else {
      addMinioRecord(message, entry, formEncoded(event.key()));
    }
    return JsonLine.text(message);
  }

  /** The message as MinIO sends it to a listener, who gets the key as it is. */
  public static String listened(Entry entry) {
    var message = JsonNodeFactory.instance.objectNode();
    addMinioRecord(message, entry, entry.event().key());
    return JsonLine.text(message);
  }

  private static void addMinioRecord(ObjectNode message, Entry entry, String key) {
    var event = entry.event();
    var record = addRecord(message, event, "2.0", "minio:s3");
    record.put("eventName", EventNames.ofMinio(event.type()));
    var object = addDetails(record, entry, key);
    if (event.content().isPresent()) {
      var metadata = new TreeMap<>(event.content().get().metadata());
      object.put("contentType", metadata.getOrDefault("content-type", ""));
      var user = object.putObject("userMetadata");
      metadata.forEach((name, value) -> user.put(minioHeader(name), value));
    }
    record
        .withObjectProperty("requestParameters")
        .put("principalId", event.origin().principalId())
        .put("region", event.bucket().region());
    record
        .putObject("source")
        .put("host", event.origin().address())
        .put("port", "")
        .put("userAgent", "");
  }

  private static ObjectNode addRecord(
      ObjectNode message, Event event, String version, String source) {
    return message
        .putArray("Records")
        .addObject()
        .put("eventVersion", version)
        .put("eventSource", source)
        .put("awsRegion", event.bucket().region())
        .put("eventTime", TIME.format(event.time()));
  }

  /** Returns the node of the object. */
  private static ObjectNode addDetails(ObjectNode record, Entry entry, String key) {
    var event = entry.event();
    var origin = event.origin();
    record.putObject("userIdentity").put("principalId", origin.principalId());
    record.putObject("requestParameters").put("sourceIPAddress", origin.address());
    record
        .putObject("responseElements")
        .put("x-amz-request-id", origin.requestId())
        .put("x-amz-id-2", Origin.hostId(origin.requestId()));
    var s3 = record.putObject("s3").put("s3SchemaVersion", "1.0");
    s3.put("configurationId", event.rule());
    var bucket = s3.putObject("bucket").put("name", event.bucket().name());
    bucket.putObject("ownerIdentity").put("principalId", CanonicalId.of(event.bucket().account()));
    bucket.put("arn", "arn:aws:s3:::" + event.bucket().name());
    var object = s3.putObject("object").put("key", key);
    event.content().ifPresent(of -> object.put("size", of.size()).put("eTag", of.etag()));
    event.versionId().ifPresent(id -> object.put("versionId", id));
    event.failure().ifPresent(failure -> addFailure(record, event, failure));
    return object.put("sequencer", entry.sequencer());
  }

  private static void addFailure(ObjectNode record, Event event, ReplicationFailure failure) {
    record
        .putObject("replicationEventData")
        .put("replicationRuleId", failure.rule())
        .put("destinationBucket", "arn:aws:s3:::" + failure.bucket())
        .put("s3Operation", event.content().isPresent() ? "OBJECT_PUT" : "OBJECT_DELETE")
        .put("requestTime", TIME.format(failure.written()))
        .put("failureReason", failure.reason());
  }

  private static String version(EventType type) {
    return switch (type) {
      case PUT, POST, COPY, COMPLETE_UPLOAD, DELETE, DELETE_MARKER, TEST -> "2.1";
      case REPLICATION_FAILED -> "2.2";
      case EXPIRATION, EXPIRATION_MARKER -> "2.3";
      case PUT_TAGS, DELETE_TAGS, PUT_ACL, PUT_RETENTION, PUT_LEGAL_HOLD -> "2.3";
    };
  }

  private static String formEncoded(String key) {
    return URLEncoder.encode(key, StandardCharsets.UTF_8);
  }

  /** MinIO writes {@code X-Amz-Meta-Color}, as Go does, but {@code content-type}. */
  private static String minioHeader(String name) {
    if (name.equals("content-type")) {
      return name;
    }
    var letters = name.toCharArray();
    for (int at = 0; at < letters.length; at++) {
      if (at == 0 || letters[at - 1] == '-') {
        letters[at] = Character.toUpperCase(letters[at]);
      }
    }
    return new String(letters);
  }
}
