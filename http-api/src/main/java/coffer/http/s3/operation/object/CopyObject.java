package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.auth.admission.Admission;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.EtagRules;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.header.WriteHeaders;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Objects.Handle;
import coffer.store.object.WriteCondition;
import coffer.store.text.XmlWriter;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * CopyObject: decrypts a version of the source and encrypts it again with the settings of the
 * destination. The permissions on both are checked before either object is read.
 */
public final class CopyObject implements S3Operation {
  private final Access access;
  private final EncryptionDecider encryption;
  private final Objects objects;
  private final SourceRead sources;
  private final Admission admission;
  private final Clock clock;

  public CopyObject(
      Access access,
      EncryptionDecider encryption,
      Objects objects,
      Admission admission,
      Clock clock) {
    this.admission = admission;
    this.access = access;
    this.encryption = encryption;
    this.objects = objects;
    this.clock = clock;
    this.sources = new SourceRead(access, objects, clock);
  }

  /** The source of the copy's metadata: the values of {@code x-amz-metadata-directive}. */
  enum Directive {
    COPY,
    REPLACE;

    static Directive of(Headers headers) {
      return named(headers, "x-amz-metadata-directive", "Unknown metadata directive.");
    }

    static Directive ofTagging(Headers headers) {
      return named(headers, "x-amz-tagging-directive", "Unknown tagging directive.");
    }

    private static Directive named(Headers headers, String header, String message) {
      var text = headers.first(header).orElse(COPY.name());
      for (var directive : values()) {
        if (directive.name().equals(text)) {
          return directive;
        }
      }
      throw NumberParameters.invalid(header, text, message);
    }
  }

  @Override
  public boolean isLongRunning() {
    return true;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return handle(call, new EarlyHeaders());
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call, EarlyHeaders early) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(
            bucket ->
                LifecycleHeaders.of(bucket, ObjectKeys.of(call.request()))
                    .thenCompose(lifecycle -> copy(call, bucket, lifecycle, early)));
  }

  private CompletionStage<S3Response> copy(
      S3Call call, Bucket bucket, LifecycleHeaders lifecycle, EarlyHeaders early) {
    var headers = call.request().headers();
    var key = ObjectKeys.of(call.request());
    UnsupportedObjectHeaders.check(bucket, headers);
    UnsupportedObjectHeaders.contentEncoding(call, bucket);
    var condition = WriteConditions.ofPut(headers);
    var algorithm = ChecksumHeaders.algorithm(headers);
    var directive = Directive.of(headers);
    Directive.ofTagging(headers);
    var source = CopySource.of(headers);
    var acl = RequestAcl.add(access, call, bucket, key, Map.of());
    var lock = RequestLock.add(access, call, bucket, key, clock, acl);
    boolean changes = changes(bucket.name(), key, source, directive, headers);
    return sources
        .find(call, source)
        .thenCompose(
            from -> {
              var handle = from.handle();
              requireSize(handle.info());
              var kept =
                  RequestTags.ofCopy(
                      access,
                      call,
                      bucket,
                      key,
                      from,
                      metadata(bucket, directive, handle, headers));
              kept.putAll(lock);
              return encryption
                  .forCopy(bucket, key, call.caller(), headers, call.requester().customerKey())
                  .thenCompose(
                      chosen -> {
                        call.requireSignatureFor(chosen.algorithm());
                        requireChange(changes, handle.info().encryption(), chosen);
                        var how =
                            BucketNames.kindOf(source.bucket()) == BucketKind.DIRECTORY
                                ? chosen.withoutBucketKey()
                                : chosen;
                        var known = WriteHeaders.ofEncryption(bucket, key, how, headers);
                        known.putAll(from.header());
                        var version = offer(early, bucket, known);
                        return store(
                            call, bucket, key, kept, how, condition, algorithm, handle, version);
                      })
                  .thenApply(
                      info ->
                          response(info)
                              .withAll(WriteHeaders.of(bucket, lifecycle, info, headers))
                              .withAll(VersionIds.ofRead(bucket, info))
                              .withAll(from.header()));
            });
  }

  /** Offers the headers that are known, and a version ID if the copy will have one. */
  private VersionPromise offer(EarlyHeaders early, Bucket bucket, Map<String, String> known) {
    var version = new VersionPromise();
    if (VersionIds.areAssigned(bucket)) {
      early.offerOnDemand(() -> version.make(objects.newVersionId(), known));
    } else {
      early.offer(known);
    }
    return version;
  }

  private CompletionStage<ObjectInfo> store(
      S3Call call,
      Bucket bucket,
      String key,
      Map<String, String> kept,
      ObjectEncryption how,
      WriteCondition condition,
      Optional<ChecksumAlgorithm> asked,
      Handle source,
      VersionPromise version) {
    var info = source.info();
    var rule = EtagRules.of(bucket, how);
    var algorithm = asked.or(() -> info.checksum().map(Checksum::algorithm));
    return call.turn()
        .copy(info.size(), () -> source.read(0, info.size(), SourceRead.requester(call)))
        .thenApply(admission.meter(call.caller().principal())::paced)
        .thenCompose(
            plaintext -> {
              var body =
                  RequestBodies.ofStoredObject(
                      call, plaintext, info.size(), algorithm, rule == EtagRule.MD5);
              return call.changing(objects, bucket, "CopyObject")
                  .put(
                      new Objects.Put(
                          bucket, key, kept, how, rule, condition, body, call.requester()),
                      version::atCommit);
            });
  }

  private static Map<String, String> metadata(
      Bucket bucket, Directive directive, Handle source, Headers headers) {
    return switch (directive) {
      case COPY -> ObjectHeaders.ofCopy(bucket, source.info().headers(), headers);
      case REPLACE -> ObjectHeaders.ofRequest(bucket, headers);
    };
  }

  /**
   * Whether the request changes anything. An object may be copied onto itself only to change a
   * property, or to make an older version the latest.
   */
  static boolean changes(
      String bucket, String key, CopySource source, Directive directive, Headers headers) {
    var same =
        source.bucket().equals(bucket) && source.key().equals(key) && source.versionId().isEmpty();
    return !same
        || directive == Directive.REPLACE
        || headers.has(StorageClasses.HEADER)
        || headers.has(ObjectHeaders.WEBSITE_REDIRECT)
        || headers.has(ChecksumHeaders.ALGORITHM)
        || !headers.startingWith("x-amz-server-side-encryption").isEmpty();
  }

  /**
   * Rejects a copy onto itself without a change. The bucket's default encryption, which the copy
   * gets, may differ from that of the object.
   */
  static void requireChange(boolean changes, ObjectEncryption from, ObjectEncryption to) {
    if (!changes && from.algorithm() == to.algorithm() && from.kmsKeyArn().equals(to.kmsKeyArn())) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "This copy request is illegal because it is trying to copy an object to itself without"
              + " changing the object's metadata, storage class, website redirect location or"
              + " encryption attributes.");
    }
  }

  private static void requireSize(ObjectInfo source) {
    if (source.size() > LimitedBody.MAX_UPLOAD) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The specified copy source is larger than the maximum allowable size for a copy source: "
              + LimitedBody.MAX_UPLOAD);
    }
  }

  private static S3Response response(ObjectInfo info) {
    var xml = XmlWriter.document("CopyObjectResult");
    xml.text("LastModified", HttpDates.xml(info.lastModified()));
    xml.text("ETag", EntityTags.quoted(info.etag()));
    ChecksumHeaders.writeWithType(xml, info.checksum());
    return S3Response.xml(200, xml.bytes());
  }
}
