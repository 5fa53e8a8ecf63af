package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminRoute;
import coffer.admin.DelegatedJson;
import coffer.admin.DelegatedRoutes;
import coffer.admin.DelegatedRoutes.OfS3;
import coffer.node.client.Answer;
import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The requests of IAM and S3 that the admin API also has, by whichever route is open to the caller.
 * On the S3 port their own signed routes come first: tenants have only those. Calls block, and fail
 * with {@link RemoteFailure} where the operation refuses.
 *
 * @param signed empty for the socket, and for calls that are forwarded
 */
record DelegatedCalls(AdminClient admin, Optional<SignedClient> signed) {
  XmlElement iam(String action, Map<String, String> parameters) {
    var route =
        DelegatedRoutes.OF_IAM.stream()
            .filter(one -> one.action().equals(action))
            .findFirst()
            .orElseThrow()
            .route();
    var input = new HashMap<String, String>();
    parameters.forEach((name, value) -> input.put(DelegatedJson.member(name), value));
    return byOwnRoute(route, client -> client.query("iam", action, parameters))
        .orElseGet(() -> DelegatedJson.toIam(action + "Result", call(route, input)));
  }

  Answer s3(String method, String path, Map<String, String> query, byte[] body) {
    var bucket = path.substring(1);
    var delegated =
        DelegatedRoutes.OF_S3.stream()
            .filter(
                one ->
                    one.method().equals(method)
                        && (one.subresource().isEmpty() || query.containsKey(one.subresource())))
            .findFirst()
            .orElseThrow();
    var service = delegated.subresource().isEmpty() ? "s3express" : "s3";
    return byOwnRoute(
            delegated.route(), client -> client.send(service, method, path, query, Map.of(), body))
        .orElseGet(
            () ->
                answer(
                    delegated.root(),
                    call(delegated.route(), input(delegated, bucket, query, body))));
  }

  private static Map<String, String> input(
      OfS3 delegated, String bucket, Map<String, String> query, byte[] body) {
    var input = new HashMap<String, String>();
    query.forEach(
        (name, value) -> input.put(name.replace("continuation-token", "continuationToken"), value));
    input.remove(delegated.subresource());
    if (!bucket.isEmpty()) {
      input.put("bucket", bucket);
    }
    if (body.length > 0) {
      XmlElement.parse(body, "QuotaConfiguration")
          .children()
          .forEach(limit -> input.put(DelegatedJson.member(limit.name()), limit.text()));
    }
    return input;
  }

  private static Answer answer(String root, ObjectNode json) {
    if (root.isEmpty()) {
      return new Answer(200, Map.of(), new byte[0]);
    }
    var xml = XmlWriter.document(root);
    DelegatedJson.toS3(root, json).children().forEach(xml::element);
    return new Answer(200, Map.of(), xml.bytes());
  }

  /** Empty if the call must go to the admin API instead. */
  private <T> Optional<T> byOwnRoute(AdminRoute<?, ?> route, Function<SignedClient, T> request) {
    try {
      return signed.map(request);
    } catch (RemoteFailure refused) {
      if (refused.code().equals(AdminException.ACCESS_DENIED) && isAllowed(route)) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  private boolean isAllowed(AdminRoute<?, ?> route) {
    try {
      return admin.call(AdminApi.PERMISSIONS).allowed().contains(route.action());
    } catch (AdminException unknown) {
      return false;
    }
  }

  private ObjectNode call(AdminRoute<?, ObjectNode> route, Map<String, String> input) {
    try {
      return admin.callWith(route, input);
    } catch (AdminException failed) {
      if (failed.code().equals(AdminException.UNREACHABLE)
          || failed.code().equals(AdminException.NOT_SUPPORTED)) {
        throw failed;
      }
      throw RemoteFailure.refused(failed.status(), AdminJson.bytes(failed.body()));
    }
  }
}
