package coffer.http.s3.routing;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.EncryptionHeaders;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * An operation on files, whose encryption is that of their file system: {@code aws:fsx} is the only
 * value that clients can ask for.
 *
 * @param encrypted whether the file system is declared to be; otherwise no answer names encryption
 */
record FileOperation(S3Operation operation, boolean encrypted) implements S3Operation {
  private static final String FSX = "aws:fsx";
  private static final String OF_SOURCE = "x-amz-copy-source-server-side-encryption";

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var request = call.request().with(withoutEncryption(call.request().headers()));
    return operation.handle(call.with(request)).thenApply(this::withEncryptionOfFiles);
  }

  private S3Response withEncryptionOfFiles(S3Response response) {
    var headers = new LinkedHashMap<>(response.headers());
    headers.computeIfPresent(EncryptionHeaders.ALGORITHM, (_, _) -> encrypted ? FSX : null);
    return new S3Response(response.status(), headers, response.content(), response.audited());
  }

  private static Headers withoutEncryption(Headers headers) {
    var kept = new LinkedHashMap<>(headers.values());
    kept.remove(EncryptionHeaders.ALGORITHM);
    boolean other =
        !headers.first(EncryptionHeaders.ALGORITHM).orElse(FSX).equals(FSX)
            || kept.keySet().stream()
                .anyMatch(
                    name ->
                        name.startsWith(EncryptionHeaders.ALGORITHM) || name.startsWith(OF_SOURCE));
    if (other) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "The only valid server-side encryption of an access point for a file system is aws:fsx.",
          Map.of("ArgumentName", EncryptionHeaders.ALGORITHM));
    }
    return new Headers(kept);
  }

  @Override
  public boolean isLongRunning() {
    return operation.isLongRunning();
  }
}
