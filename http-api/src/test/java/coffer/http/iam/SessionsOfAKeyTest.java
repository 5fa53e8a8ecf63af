package coffer.http.iam;

import static coffer.http.iam.TwoAccounts.ALL;
import static coffer.http.iam.TwoAccounts.ROOT;
import static coffer.http.iam.TwoAccounts.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.error.S3Exception;
import coffer.http.iam.TwoAccounts.Keys;
import coffer.leniency.BothModes;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every kind of session that can be made from an access key, and when it ends. */
final class SessionsOfAKeyTest {
  private final TwoAccounts cloud = new TwoAccounts();
  private final Keys ann = cloud.user(ROOT, "ann", policy(ALL));
  private final String role =
      cloud.role(
          policy("{'Effect':'Allow','Principal':{'AWS':'000000000000'},'Action':'sts:AssumeRole'}"),
          policy(ALL));

  /** A request in each session, by the way in which that was made. */
  private Map<String, Supplier<?>> sessions(Keys key) {
    var token = cloud.sts(key, "GetSessionToken").keys();
    var assumed = cloud.assume(key, role).keys();
    var temporary =
        Map.of(
            "token", token,
            "federation", cloud.sts(key, "GetFederationToken", "Name=guest").keys(),
            "role", assumed,
            "role of a token", cloud.assume(token, role).keys(),
            "chain", cloud.assume(cloud.assume(assumed, role).keys(), role).keys());
    var all = new LinkedHashMap<String, Supplier<?>>();
    all.put("bucket", cloud.bucketSession(key));
    temporary.forEach(
        (name, keys) -> {
          all.put(name, () -> cloud.principal(keys));
          all.put("bucket of " + name, cloud.bucketSession(keys));
        });
    return all;
  }

  private static Set<String> working(Map<String, Supplier<?>> sessions) {
    return sessions.keySet().stream()
        .filter(name -> works(sessions.get(name)))
        .collect(Collectors.toSet());
  }

  private static boolean works(Supplier<?> request) {
    try {
      return request.get() != null;
    } catch (S3Exception refused) {
      return false;
    }
  }

  private void change(String operation, String... more) {
    cloud
        .iam(ROOT, operation, "UserName=ann", "AccessKeyId=" + ann.id(), String.join("&", more))
        .text("RequestId");
  }

  @BothModes(Leniency.SESSIONS_END_WITH_KEY)
  void deactivationEndsThemForGood(Strictness mode) {
    cloud.strictness = mode;
    var used = sessions(ann);
    var unused = sessions(ann);
    change("UpdateAccessKey", "Status=Active");
    assertEquals(used.keySet(), working(used));

    var left = mode == Strictness.STRICT ? used.keySet() : Set.of();
    change("UpdateAccessKey", "Status=Inactive");
    assertEquals(left, working(used));
    change("UpdateAccessKey", "Status=Active");
    assertEquals(left, working(used));
    assertEquals(left, working(unused));
    assertEquals(used.keySet(), working(sessions(ann)));
  }

  @Test
  void deletionEndsThemButNotThoseOfAnotherKey() {
    var ofDeleted = sessions(ann);
    var ofOther = sessions(cloud.iam(ROOT, "CreateAccessKey", "UserName=ann").keys());
    change("DeleteAccessKey");
    assertEquals(Set.of(), working(ofDeleted));
    assertEquals(ofOther.keySet(), working(ofOther));
  }
}
