package coffer.http.observe.audit;

import coffer.iam.record.Identity;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a sign-in to a role has found out for its audit record, which is also written if it is
 * refused halfway. Filled by one stage of the request at a time.
 */
public final class RoleSignIn {
  private final Map<String, Object> parameters = new LinkedHashMap<>();
  private @Nullable Identity role;
  private @Nullable String account;
  private @Nullable Map<String, Object> webIdentity;

  /** Notes the role that is asked for. */
  public void role(Identity asked) {
    role = asked;
  }

  Optional<Identity> role() {
    return Optional.ofNullable(role);
  }

  /** Notes whose event it is, if no role is asked for yet. */
  public void account(String owner) {
    account = owner;
  }

  Optional<String> account() {
    return role().map(Identity::account).or(() -> Optional.ofNullable(account));
  }

  /** Notes the holder of an ID token, once its signature has been verified. */
  public void webIdentity(String providerArn, String client, String subject) {
    webIdentity = UserIdentity.ofWeb(providerArn, client, subject);
  }

  /** Calls the holder by a name instead of the subject, which stays in the principal's ID. */
  public void userName(String name) {
    webIdentity().ifPresent(holder -> holder.put("userName", name));
  }

  Optional<Map<String, Object>> webIdentity() {
    return Optional.ofNullable(webIdentity);
  }

  /**
   * Notes an input that is no parameter of the request, such as the tags in a token.
   *
   * @param value a text, or a list or map of texts; left out if that is empty
   */
  public void parameter(String name, Object value) {
    boolean empty =
        value instanceof Map<?, ?> map && map.isEmpty()
            || value instanceof Collection<?> list && list.isEmpty();
    if (!empty) {
      parameters.put(name, value);
    }
  }

  Map<String, Object> addedTo(Map<String, Object> ofRequest) {
    var all = new LinkedHashMap<>(ofRequest);
    all.putAll(parameters);
    return all;
  }
}
