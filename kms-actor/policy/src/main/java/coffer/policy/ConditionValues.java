package coffer.policy;

import java.util.List;

/** The values of a request's condition keys, looked up only when a policy needs them. */
@FunctionalInterface
public interface ConditionValues {
  /**
   * A marker for keys whose conditions are evaluated at another time: the ACL of a multipart upload
   * when the upload is created, the tags of a new bucket once the request body has been read. Until
   * then a condition on such a key neither voids an Allow nor triggers a Deny. Compared by
   * identity.
   */
  List<String> EVALUATED_LATER = List.of("(evaluated later)");

  /**
   * @param key in lower case, for example {@code aws:sourceip}
   * @return empty when the request does not have the key, for which the {@code Null} operator is
   *     true
   */
  List<String> of(String key);
}
