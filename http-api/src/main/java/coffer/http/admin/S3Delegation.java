package coffer.http.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.DelegatedJson;
import coffer.admin.DelegatedRoutes;
import coffer.admin.DelegatedRoutes.OfS3;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.store.bucket.Buckets;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The operations of the admin API that S3 carries out. They act as the root of the account
 * concerned, so a bucket's policy can still deny them.
 *
 * @param s3 handles a call, given the service that it would be signed for
 */
public record S3Delegation(
    AdminApi api, Buckets buckets, BiFunction<S3Call, String, CompletionStage<S3Response>> s3) {
  private static final Pattern ACCOUNT = Pattern.compile("arn:aws:(?:iam|sts)::([0-9]{12}):.*");

  public void addOperations() {
    for (var delegated : DelegatedRoutes.OF_S3) {
      api.add(
          delegated.route(),
          (input, call) -> {
            try {
              return answer(delegated, AdminJson.members(input), call);
            } catch (RuntimeException failure) {
              var refused = S3Errors.forClient(failure);
              throw new AdminException(
                  refused.error().status(),
                  refused.error().code(),
                  String.valueOf(refused.getMessage()));
            }
          });
    }
  }

  private ObjectNode answer(OfS3 delegated, Map<String, String> input, AdminCall call) {
    var request = request(delegated, input, call.caller().requestId());
    var service = request.bucket().isEmpty() ? "s3express" : "s3";
    var response =
        s3.apply(S3Call.internal(Principal.root(account(input)), request), service)
            .toCompletableFuture()
            .join();
    return response.content() instanceof S3Response.Whole(var xml)
        ? (ObjectNode) DelegatedJson.ofS3(XmlElement.parse(xml, delegated.root()))
        : JsonNodeFactory.instance.objectNode();
  }

  /** The owner of the bucket, else the account of the principal, else the operator's. */
  private String account(Map<String, String> input) {
    var bucket = input.get("bucket");
    if (bucket != null) {
      return buckets
          .find(bucket)
          .toCompletableFuture()
          .join()
          .orElseThrow(() -> new S3Exception(S3Error.NoSuchBucket))
          .account();
    }
    var principal = ACCOUNT.matcher(input.getOrDefault("principal", ""));
    return principal.matches() ? principal.group(1) : api.operator();
  }

  private static S3Request request(OfS3 delegated, Map<String, String> input, String requestId) {
    var query = new ArrayList<Query.Parameter>();
    if (!delegated.subresource().isEmpty()) {
      query.add(new Query.Parameter(delegated.subresource(), ""));
    }
    var quota = XmlWriter.document("QuotaConfiguration");
    input.forEach(
        (name, value) -> {
          switch (name) {
            case "bucket" -> {}
            case "bytes", "objects" -> quota.text(DelegatedJson.element(name), value);
            case "continuationToken" -> query.add(new Query.Parameter("continuation-token", value));
            default -> query.add(new Query.Parameter(name, value));
          }
        });
    var body = delegated.method().equals("PUT") ? quota.bytes() : new byte[0];
    return new S3Request(
        delegated.method(),
        "",
        "",
        new Query(query),
        Headers.of(Map.of()),
        Optional.ofNullable(input.get("bucket")),
        Optional.empty(),
        OptionalLong.of(body.length),
        new Entity.Whole(ByteString.fromArrayUnsafe(body)),
        "",
        true,
        requestId);
  }
}
