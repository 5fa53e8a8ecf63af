package coffer.http.batch;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.object.ReencryptObject;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.stage.RequestScope;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import coffer.store.job.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;

/**
 * The requests that a job sends to the S3 operations of its own node. Policies see them as sent
 * over TLS, from no address. Blocks, and fails only with {@link S3Exception}.
 */
record RoleRequests(JobGateway gateway, Transfers transfers, Principal role, Stop stop) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /**
   * A request, put together step by step.
   *
   * @param key empty for the bucket itself
   */
  record Request(
      String method,
      String bucket,
      String key,
      List<Query.Parameter> query,
      Map<String, String> headers,
      byte[] body) {

    static Request of(String method, String bucket, String key) {
      return new Request(method, bucket, key, List.of(), Map.of(), new byte[0]);
    }

    static Request of(String method, Task object) {
      var request = of(method, object.bucket(), object.key());
      return object.versionId().map(id -> request.asking(VersionIds.PARAMETER, id)).orElse(request);
    }

    Request asking(String parameter, String value) {
      var more = new ArrayList<>(query);
      more.add(new Query.Parameter(parameter, value));
      return new Request(method, bucket, key, more, headers, body);
    }

    Request with(Map<String, String> added) {
      var more = new HashMap<>(headers);
      more.putAll(added);
      return new Request(method, bucket, key, query, more, body);
    }

    Request ownedBy(Optional<String> account) {
      return with(account.map(id -> Map.of("x-amz-expected-bucket-owner", id)).orElse(Map.of()));
    }

    /** With a body and its checksum, which the operations of Object Lock demand. */
    Request sending(byte[] content) {
      var crc = RunningChecksum.of(ChecksumAlgorithm.CRC32);
      crc.update(content, 0, content.length);
      return new Request(method, bucket, key, query, headers, content)
          .with(Map.of(ChecksumAlgorithm.CRC32.header(), crc.finishBase64()));
    }
  }

  /** Sends a request whose answer has no content of interest. */
  S3Response send(Request request) {
    return send(request, _ -> {});
  }

  S3Response send(Request request, Consumer<ByteString> content) {
    try (var transfer = transfers.begin(role.account(), stop)) {
      var response =
          call(request, call -> gateway.operations().handle(call.with(call.request(), transfer)));
      transfer.drain(response, content);
      return response;
    } catch (RuntimeException failed) {
      throw S3Errors.forClient(failed);
    }
  }

  /** Re-encrypts a version. Its bytes count towards the account's limit like those of a copy. */
  void reencrypt(Task task, Optional<String> keyArn) {
    try (var transfer = transfers.begin(role.account(), stop)) {
      var meter = gateway.admission().meter(role);
      var operation =
          new ReencryptObject(
              gateway.access(),
              gateway.encryption(),
              gateway.objects(),
              keyArn,
              (length, read) -> transfer.nextPart(length, read).thenApply(meter::paced),
              Thread.currentThread());
      call(Request.of("PUT", task), gateway.reencryption().apply(operation)::handle);
    }
  }

  /** Uses the call of a request for something else than its operation. */
  <T> T call(Request request, Function<S3Call, CompletionStage<T>> use) {
    var id = HEX.toHexDigits(ThreadLocalRandom.current().nextLong());
    var sent =
        new S3Request(
            request.method(),
            "",
            "",
            new Query(request.query()),
            Headers.of(request.headers()),
            Optional.of(request.bucket()),
            Optional.of(request.key()).filter(key -> !key.isEmpty()),
            OptionalLong.of(request.body().length),
            new Entity.Whole(ByteString.fromArrayUnsafe(request.body())),
            "",
            true,
            id);
    var call = S3Call.internal(role, sent.with(gateway.strictness()));
    try {
      return RequestScope.call(new RequestScope(id), () -> use.apply(call))
          .toCompletableFuture()
          .join();
    } catch (RuntimeException failed) {
      throw S3Errors.forClient(failed);
    }
  }

  /** A header of a response, whose names are in any case. */
  static Optional<String> header(S3Response response, String name) {
    return response.headers().entrySet().stream()
        .filter(header -> header.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
