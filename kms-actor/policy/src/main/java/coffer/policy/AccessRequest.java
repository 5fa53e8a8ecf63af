package coffer.policy;

import java.util.List;
import java.util.Map;

/**
 * An authorization request: whether a principal may perform an action on a resource.
 *
 * @param principal the caller
 * @param action for example {@code kms:Decrypt} or {@code s3express:CreateSession}
 * @param resource the ARN of the resource; {@code *} for actions without one
 * @param conditions the values of the request's condition keys
 */
public record AccessRequest(
    Principal principal, String action, String resource, ConditionValues conditions) {

  /**
   * Creates a request whose condition values are already known.
   *
   * @param conditions the values by condition key, in lower case
   */
  public AccessRequest(
      Principal principal, String action, String resource, Map<String, List<String>> conditions) {
    this(principal, action, resource, key -> conditions.getOrDefault(key, List.of()));
  }
}
