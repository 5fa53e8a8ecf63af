package coffer.node.cli.login;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is kept of a sign-in to one server.
 *
 * @param subject the person, as the provider knows them
 * @param role the ARN that was chosen at the sign-in
 * @param credentials by the ARN of their role
 */
record SavedLogin(
    String subject,
    @Nullable String refreshToken,
    String role,
    Map<String, RoleCredentials> credentials) {

  SavedLogin {
    credentials = Map.copyOf(credentials);
  }

  /** The credentials of a role, unless its name is that of several. */
  Optional<RoleCredentials> of(String nameOrArn) {
    var meant = credentials.keySet().stream().filter(arn -> Offer.Role.means(nameOrArn, arn));
    var found = meant.map(credentials::get).toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  SavedLogin with(String arn, RoleCredentials issued) {
    var all = new HashMap<>(credentials);
    all.put(arn, issued);
    return new SavedLogin(subject, refreshToken, role, all);
  }

  SavedLogin withRefreshToken(String token) {
    return new SavedLogin(subject, token, role, credentials);
  }

  @Override
  public String toString() {
    return "SavedLogin[" + subject + "]";
  }
}
