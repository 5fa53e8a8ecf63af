package coffer.http.declared;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.kms.KmsEndpoint;
import coffer.http.s3.operation.S3Operation;
import coffer.http.sqs.SqsEndpoint;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsCallListener;
import coffer.leniency.Strictness;
import coffer.policy.Principal;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.util.ByteString;

/**
 * The requests that apply a declaration. They are validated, authorized and audited like those that
 * the root user of its account sends over TLS. Calls block, and fail like those of {@link
 * Resources}.
 */
record RootCalls(Strictness strictness) {
  /** The user agent, by which the audit log tells these requests from a client's. */
  private static final String AGENT = "coffer-declarations";

  JsonNode kms(KmsEndpoint kms, String account, String operation, Map<String, ?> parameters) {
    var origin = new KmsCallListener.Origin("", AGENT, requestId(), "", true);
    var call = KmsCallContext.direct(Principal.root(account), origin, strictness);
    return result(
        kms.answer("TrentService." + operation, json(parameters), call)
            .toCompletableFuture()
            .join());
  }

  JsonNode sqs(SqsEndpoint sqs, String account, String operation, Map<String, ?> parameters) {
    var headers = Map.of("user-agent", AGENT, "x-amz-target", "AmazonSQS." + operation);
    var body = json(parameters);
    return result(
        sqs.answer(
            request("POST", Optional.empty(), List.of(), headers, body),
            new Caller.Iam(Principal.root(account), "", "sqs"),
            body));
  }

  /**
   * @param subresource empty for the bucket itself
   */
  void s3(S3Operation s3, Declaration bucket, String method, String subresource, byte[] body) {
    var crc = RunningChecksum.of(ChecksumAlgorithm.CRC32);
    crc.update(body, 0, body.length);
    var request =
        request(
            method,
            Optional.of(bucket.name()),
            subresource.isEmpty() ? List.of() : List.of(new Query.Parameter(subresource, "")),
            Map.of("user-agent", AGENT, ChecksumAlgorithm.CRC32.header(), crc.finishBase64()),
            body);
    var call = S3Call.internal(Principal.root(bucket.account()), request);
    Refusal.ofS3(() -> s3.handle(call).toCompletableFuture().join());
  }

  private S3Request request(
      String method,
      Optional<String> bucket,
      List<Query.Parameter> query,
      Map<String, String> headers,
      byte[] body) {
    return new S3Request(
            method,
            "",
            "",
            new Query(query),
            Headers.of(headers),
            bucket,
            Optional.empty(),
            OptionalLong.of(body.length),
            new Entity.Whole(ByteString.fromArrayUnsafe(body)),
            "",
            true,
            requestId())
        .with(strictness);
  }

  private static String requestId() {
    return HexFormat.of().withUpperCase().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  private static byte[] json(Map<String, ?> parameters) {
    JsonNode tree = Comparables.JSON.valueToTree(parameters);
    return tree.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static JsonNode result(S3Response response) {
    var body =
        Comparables.tree(
            response.content() instanceof S3Response.Whole(var bytes)
                ? new String(bytes, StandardCharsets.UTF_8)
                : "");
    if (response.status() == 200) {
      return body;
    }
    var message = body.path("message").asText(body.path("__type").asText());
    throw Refusal.isFinal(response.status())
        ? new Refusal(message)
        : new IllegalStateException(message);
  }
}
