package coffer.node.cli.login;

import static coffer.node.cli.login.SignOnServer.text;

import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A person whom the provider has vouched for, and the roles that the server offers.
 *
 * @param token the ID token, which is never stored
 */
record Offer(
    String name,
    String subject,
    String region,
    String sessionName,
    String token,
    Optional<String> refreshToken,
    List<Role> roles) {

  /**
   * @param seconds the longest session
   */
  record Role(String arn, String seconds) {
    /** Whether a name or ARN means the role of this ARN. */
    static boolean means(String given, String arn) {
      return arn.equals(given) || arn.endsWith("/" + given);
    }
  }

  static Offer of(XmlElement result) {
    return new Offer(
        text(result, "UserName"),
        text(result, "Subject"),
        text(result, "Region"),
        text(result, "RoleSessionName"),
        text(result, "WebIdentityToken"),
        result.childText("RefreshToken"),
        result.child("Roles").stream()
            .flatMap(roles -> roles.children("member").stream())
            .map(role -> new Role(text(role, "Arn"), text(role, "MaxSessionDuration")))
            .toList());
  }

  /**
   * @param given a name or an ARN; empty for the only role
   * @throws StartException unless that means exactly one
   */
  Role role(Optional<String> given) {
    var meant =
        roles.stream()
            .filter(role -> given.map(name -> Role.means(name, role.arn())).orElse(true))
            .toList();
    if (meant.size() == 1) {
      return meant.getFirst();
    }
    throw new StartException(
        "%s %s: choose with --role from %s"
            .formatted(
                name,
                meant.isEmpty() ? "may not take the role " + given.orElse("") : "has several roles",
                roles.stream().map(Role::arn).collect(Collectors.joining(", "))));
  }

  @Override
  public String toString() {
    return "Offer[" + name + "]";
  }
}
