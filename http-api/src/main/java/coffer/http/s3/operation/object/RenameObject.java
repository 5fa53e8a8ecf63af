package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.leniency.Leniency;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.object.Objects;
import coffer.store.text.Ascii;
import coffer.store.text.PercentCoding;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** RenameObject: renames an object of a directory bucket atomically, without copying its data. */
public final class RenameObject implements S3Operation {
  static final String SOURCE = "x-amz-rename-source";
  static final String CLIENT_TOKEN = "x-amz-client-token";

  private static final int MAX_TOKEN_CHARACTERS = 64;
  private static final Set<S3Error> NO_SUCH_SOURCE =
      Set.of(S3Error.NoSuchKey, S3Error.IdempotencyParameterMismatch);

  private final Access access;
  private final Objects objects;

  public RenameObject(Access access, Objects objects) {
    this.access = access;
    this.objects = objects;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    requireDirectory(BucketNames.kindOf(call.request().bucket().orElseThrow()));
    return rename(call)
        .exceptionallyCompose(
            failure ->
                withoutBucket(call, S3Errors.cause(failure))
                    .map(this::rename)
                    .orElseGet(() -> CompletableFuture.failedStage(failure)));
  }

  /**
   * The call with {@code KEY} as its source, if that is {@code BUCKET/KEY} and no object has this
   * name. A client token belongs to the reading that succeeded, so a retry finds it only there.
   */
  private static Optional<S3Call> withoutBucket(S3Call call, Throwable failure) {
    if (!(failure instanceof S3Exception refused) || !NO_SUCH_SOURCE.contains(refused.error())) {
      return Optional.empty();
    }
    var request = call.request();
    var source = sourceKey(request.headers());
    return Stream.concat(request.bucket().stream(), request.addressed().stream())
        .map(bucket -> bucket + "/")
        .filter(prefix -> source.startsWith(prefix) && !source.equals(prefix))
        .findFirst()
        .map(prefix -> "/" + PercentCoding.encode(source.substring(prefix.length()), true))
        .map(key -> call.with(request.with(request.headers().with(SOURCE, key))));
  }

  private CompletionStage<S3Response> rename(S3Call call) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(
            bucket -> {
              var request = call.request();
              var rename = rename(bucket, ObjectKeys.of(request), request.headers());
              UnsupportedObjectHeaders.requireExpress(call, bucket, "RenameObject");
              if (rename.sourceKey().endsWith("/") || rename.key().endsWith("/")) {
                call.require(
                    Leniency.RENAME_OF_FOLDER_KEY,
                    S3Error.InvalidRequest,
                    "RenameObject does not support keys that end in a slash, and does not move"
                        + " folders.");
              }
              return objects.rename(rename);
            })
        .thenApply(done -> S3Response.empty(200));
  }

  private static void requireDirectory(BucketKind kind) {
    if (kind != BucketKind.DIRECTORY) {
      throw UnsupportedObjectHeaders.feature("RenameObject");
    }
  }

  static Objects.Rename rename(Bucket bucket, String key, Headers headers) {
    return new Objects.Rename(
        bucket,
        sourceKey(headers),
        key,
        WriteConditions.ofRenameSource(headers),
        WriteConditions.ofRenameDestination(headers),
        clientToken(headers));
  }

  /** Parses the source key: percent-encoded, with an optional leading slash. */
  private static String sourceKey(Headers headers) {
    var raw = headers.first(SOURCE).orElse("").strip();
    var decoded = CopySource.percentDecoded(raw.startsWith("/") ? raw.substring(1) : raw, SOURCE);
    if (decoded.isEmpty()) {
      throw NumberParameters.invalid(SOURCE, raw, "The rename source must name an object key.");
    }
    return ObjectKeys.check(decoded);
  }

  private static Optional<String> clientToken(Headers headers) {
    var token = headers.first(CLIENT_TOKEN);
    token.ifPresent(
        text -> {
          if (text.isEmpty()
              || text.length() > MAX_TOKEN_CHARACTERS
              || !Ascii.only(text, c -> c >= 0x20 && c < 0x7F)) {
            throw NumberParameters.invalid(
                CLIENT_TOKEN, text, "The client token must be 1 to 64 printable ASCII characters.");
          }
        });
    return token;
  }
}
