package coffer.node.index.row;

import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.ReplicationFailure;
import java.util.Optional;

/**
 * The row of an event in an outbox.
 *
 * <p>Encoded: name of the type, time; the bucket's name, id (16 bytes), account and region; rule,
 * key, optional version id; optional size, ETag and metadata; operation, principal, address and
 * request id; of a failed replication also its rule, bucket, time and reason.
 */
public final class EventCodec {
  private static final int VERSION = 1;

  private EventCodec() {}

  public static byte[] encode(Event event) {
    var writer = new RowWriter(VERSION, 384).string(event.type().eventName()).instant(event.time());
    var bucket = event.bucket();
    writer.string(bucket.name()).id(bucket.id()).string(bucket.account()).string(bucket.region());
    writer.string(event.rule()).string(event.key()).optional(event.versionId(), writer::string);
    writer.optional(
        event.content(),
        content ->
            writer.number(content.size()).string(content.etag()).strings(content.metadata()));
    var origin = event.origin();
    writer.string(origin.operation()).string(origin.principalId());
    writer.string(origin.address()).string(origin.requestId());
    event
        .failure()
        .ifPresent(
            of ->
                writer
                    .string(of.rule())
                    .string(of.bucket())
                    .instant(of.written())
                    .string(of.reason()));
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static Event decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var event =
        new Event(
            EventType.named(reader.string())
                .orElseThrow(() -> new CorruptRowException("unknown type of an event")),
            reader.instant(),
            new Event.Source(reader.string(), reader.id(), reader.string(), reader.string()),
            reader.string(),
            reader.string(),
            reader.optional(reader::string),
            reader.optional(
                () -> new Event.Content(reader.number(), reader.string(), reader.strings())),
            new Origin(reader.string(), reader.string(), reader.string(), reader.string()),
            reader.hasMore() ? Optional.of(failure(reader)) : Optional.empty());
    reader.end();
    return event;
  }

  private static ReplicationFailure failure(RowReader reader) {
    return new ReplicationFailure(
        reader.string(), reader.string(), reader.instant(), reader.string());
  }
}
