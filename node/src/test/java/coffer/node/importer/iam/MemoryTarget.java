package coffer.node.importer.iam;

import coffer.http.s3.access.UserPolicies;
import coffer.iam.IamException;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamHosts;
import coffer.iam.operation.IamParameters;
import coffer.iam.operation.IamService;
import coffer.iam.operation.KeyImportHost;
import coffer.kms.key.KmsCallListener.Origin;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.node.client.RemoteFailure;
import coffer.policy.AccessRequest;
import coffer.policy.PolicyEvaluator;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.KeyUses;
import coffer.store.identity.ReplicatedIdentities;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** The real IAM service in memory, as the target of an import. */
final class MemoryTarget {
  static final String ACCOUNT = "000000000000";

  final MemoryKeyRing ring = new MemoryKeyRing();
  final IamService iam =
      new IamService(
          ring,
          new IamDirectory(ring, List.of()),
          RootKey.copyOf(new byte[32]),
          UserPolicies::check,
          new SecureRandom(),
          Clock.systemUTC(),
          "us-east-1",
          IamHosts.withoutS3(new KeyImportHost(ACCOUNT, _ -> false)));
  final ReplicatedIdentities identities =
      new ReplicatedIdentities(
          new ConfiguredIdentities(List.of()),
          iam,
          new KeyUses(ring, iam.directory(), Clock.systemUTC(), "us-east-1"));

  XmlElement call(String action, Map<String, String> parameters) {
    if (action.equals("GetCallerIdentity")) {
      return xml("Result", new Fields().with("Account", ACCOUNT));
    }
    var origin = new Origin("", "", "", "", true);
    var call = new IamCall(Principal.root(ACCOUNT), new IamParameters(parameters), origin);
    try {
      var answer = iam.perform(iam.operation(action).orElseThrow(), call);
      return xml("Result", answer.toCompletableFuture().join());
    } catch (IamException | CompletionException failed) {
      var refused = (IamException) StageFailure.cause(failed);
      throw refusal(refused.code().name(), String.valueOf(refused.getMessage()));
    }
  }

  static RemoteFailure refusal(String code, String message) {
    var error = "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>";
    return RemoteFailure.refused(400, error.getBytes(StandardCharsets.UTF_8));
  }

  private static XmlElement xml(String name, Object value) {
    return switch (value) {
      case Fields fields ->
          new XmlElement(
              name,
              "",
              fields.values().entrySet().stream()
                  .map(one -> xml(one.getKey(), one.getValue()))
                  .toList());
      case List<?> list ->
          new XmlElement(name, "", list.stream().map(one -> xml("member", one)).toList());
      default -> new XmlElement(name, value.toString(), List.of());
    };
  }

  /** Whether a key exists, is active, and may do something with a bucket or an object. */
  boolean allows(String accessKeyId, String action, String resource) {
    return identities
        .accessKey(accessKeyId)
        .map(
            key ->
                new AccessRequest(
                    key.principal(),
                    action,
                    "arn:aws:s3:::" + resource,
                    Map.of("aws:username", List.of(key.principal().name()))))
        .filter(request -> PolicyEvaluator.evaluate(request).allowed())
        .isPresent();
  }
}
