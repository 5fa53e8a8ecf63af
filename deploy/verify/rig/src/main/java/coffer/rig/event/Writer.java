package coffer.rig.event;

import coffer.rig.history.Subject;
import coffer.rig.workload.Connection;
import coffer.rig.workload.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Response;
import software.amazon.awssdk.services.s3.model.Tag;

/** A client that changes the objects of the two buckets with rules. All writers share the keys. */
final class Writer {
  /** With what a message or a request to another site could garble. */
  private static final List<String> KEYS =
      List.of("a", "b/c", "two words+%2B", "line\nbreak", "\"quoted\" <&>\\", "ключ/鍵/🔑");

  private static final int SMALL_MAX = 20 << 10;
  private static final int LARGE_MAX = 1200 << 10;

  private final Connection connection;
  private final S3Client s3;
  private final EventBuckets buckets;
  private final Random random;
  private final LongSupplier clock;

  /** The versions that it has created and not deleted, the oldest first. */
  private final List<Write> own = new ArrayList<>();

  private record Answer(S3Response response, @Nullable String versionId, @Nullable String etag) {}

  Writer(Connection connection, EventBuckets buckets, Random random, LongSupplier clock) {
    this.connection = connection;
    this.s3 = connection.s3();
    this.buckets = buckets;
    this.random = random;
    this.clock = clock;
  }

  /** Makes a random change; empty if its preparation has failed. */
  Optional<Write> step() {
    var key = KEYS.get(random.nextInt(KEYS.size()));
    var plain = new Subject(buckets.plain(), key);
    var versioned = new Subject(buckets.versioned(), key);
    try {
      return switch (random.nextInt(12)) {
        case 0 -> Optional.of(put(plain, false));
        case 1 -> Optional.of(put(random.nextBoolean() ? plain : versioned, true));
        case 2 -> deleteIfPresent(plain);
        case 3 -> Optional.of(mark(versioned));
        case 4 -> Optional.of(remember(upload(versioned)));
        case 5 -> anyOwn().map(source -> remember(copy(source, versioned)));
        case 6, 7 -> anyOwn().map(this::tag);
        case 8 -> deleteReplicatedVersion();
        default -> Optional.of(remember(put(versioned, false)));
      };
    } catch (SdkException unprepared) {
      return Optional.empty();
    }
  }

  private Write remember(Write write) {
    if (write.isAcknowledged() && !write.wasAnsweredWithoutVersion()) {
      own.add(write);
    }
    return write;
  }

  private Optional<Write> anyOwn() {
    // Recent ones, whose replication may be under way.
    int back = random.nextInt(3);
    return own.size() > back ? Optional.of(own.get(own.size() - 1 - back)) : Optional.empty();
  }

  private RequestBody body(Subject to) {
    int length =
        random.nextInt(Value.HEADER_BYTES, random.nextInt(10) == 0 ? LARGE_MAX : SMALL_MAX);
    return RequestBody.fromBytes(Value.of(random.nextLong(), to.key(), 1, length));
  }

  private Write put(Subject to, boolean onlyIfAbsent) {
    var body = body(to);
    var note = Map.of("note", Integer.toString(random.nextInt()));
    return call(
        to,
        Write.PUT,
        "",
        () -> {
          var response =
              s3.putObject(
                  b ->
                      b.bucket(to.bucket())
                          .key(to.key())
                          .metadata(note)
                          .ifNoneMatch(onlyIfAbsent ? "*" : null),
                  body);
          return new Answer(response, response.versionId(), response.eTag());
        });
  }

  private Write copy(Write source, Subject to) {
    return call(
        to,
        Write.COPY,
        "",
        () -> {
          var response =
              s3.copyObject(
                  b ->
                      b.sourceBucket(source.subject().bucket())
                          .sourceKey(source.subject().key())
                          .sourceVersionId(source.versionId())
                          .destinationBucket(to.bucket())
                          .destinationKey(to.key()));
          return new Answer(response, response.versionId(), response.copyObjectResult().eTag());
        });
  }

  private Write upload(Subject to) {
    var id = s3.createMultipartUpload(b -> b.bucket(to.bucket()).key(to.key())).uploadId();
    var sent =
        s3.uploadPart(
            b -> b.bucket(to.bucket()).key(to.key()).uploadId(id).partNumber(1), body(to));
    var part = CompletedPart.builder().partNumber(1).eTag(sent.eTag()).build();
    return call(
        to,
        Write.COMPLETE,
        "",
        () -> {
          var response =
              s3.completeMultipartUpload(
                  b ->
                      b.bucket(to.bucket())
                          .key(to.key())
                          .uploadId(id)
                          .multipartUpload(parts -> parts.parts(part)));
          return new Answer(response, response.versionId(), response.eTag());
        });
  }

  private Write tag(Write version) {
    var of = version.subject();
    var tag = Tag.builder().key("n").value(Integer.toString(random.nextInt(1 << 30))).build();
    return call(
        of,
        Write.TAG,
        version.versionId(),
        () -> {
          var response =
              s3.putObjectTagging(
                  b ->
                      b.bucket(of.bucket())
                          .key(of.key())
                          .versionId(version.versionId())
                          .tagging(tags -> tags.tagSet(tag)));
          return new Answer(response, null, null);
        });
  }

  private Write mark(Subject of) {
    return delete(of, Write.MARKER, null, null);
  }

  /** Without a condition, the answer would not tell whether there was anything to delete. */
  private Optional<Write> deleteIfPresent(Subject of) {
    var etag = s3.headObject(b -> b.bucket(of.bucket()).key(of.key())).eTag();
    return Optional.of(delete(of, Write.DELETE, null, etag));
  }

  /** Deletes its oldest version, if the second site has it. */
  private Optional<Write> deleteReplicatedVersion() {
    if (own.isEmpty()) {
      return Optional.empty();
    }
    var oldest = own.getFirst();
    var of = oldest.subject();
    var head =
        s3.headObject(b -> b.bucket(of.bucket()).key(of.key()).versionId(oldest.versionId()));
    if (!"COMPLETED".equals(head.replicationStatusAsString())) {
      return Optional.empty();
    }
    own.removeFirst();
    // The latest would leave the sites with different latest versions.
    boolean superseded = own.stream().anyMatch(later -> later.subject().equals(of));
    return superseded
        ? Optional.of(delete(of, Write.DELETE, oldest.versionId(), null))
        : Optional.empty();
  }

  private Write delete(Subject of, String event, @Nullable String version, @Nullable String etag) {
    return call(
        of,
        event,
        Objects.toString(version, ""),
        () -> {
          var response =
              s3.deleteObject(
                  b -> b.bucket(of.bucket()).key(of.key()).versionId(version).ifMatch(etag));
          return new Answer(response, response.versionId(), null);
        });
  }

  private Write call(Subject subject, String event, String version, Supplier<Answer> call) {
    connection.attempts().reset();
    long invoked = clock.getAsLong();
    try {
      var answer = call.get();
      // The retry of such a call succeeds without a change if an earlier attempt has made it.
      boolean idempotent = !event.equals(Write.PUT) && !event.equals(Write.COPY);
      boolean certain = !idempotent || connection.attempts().lost() == 0;
      return new Write(
          subject,
          event,
          certain ? Write.Result.ACKNOWLEDGED : Write.Result.UNKNOWN,
          answer.response().responseMetadata().requestId(),
          Objects.toString(answer.versionId(), version),
          Objects.toString(answer.etag(), "").replace("\"", ""),
          invoked,
          clock.getAsLong());
    } catch (SdkException failed) {
      var id =
          failed instanceof AwsServiceException answered && answered.statusCode() / 100 == 4
              ? Objects.toString(answered.requestId(), "")
              : "";
      var result = id.isEmpty() ? Write.Result.UNKNOWN : Write.Result.REFUSED;
      return new Write(subject, event, result, id, version, "", invoked, clock.getAsLong());
    }
  }
}
