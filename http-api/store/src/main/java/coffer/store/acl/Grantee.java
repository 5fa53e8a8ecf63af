package coffer.store.acl;

import java.util.Optional;

/** The receiver of a grant. */
public sealed interface Grantee {

  /** The name in the stored form of an ACL: a canonical user ID, or the name of a group. */
  String id();

  /**
   * An account.
   *
   * @param id its canonical user ID
   */
  record Account(String id) implements Grantee {}

  /** A group that S3 defines. */
  enum Group implements Grantee {
    /** Everybody, without a signature too. */
    ALL_USERS("AllUsers", "http://acs.amazonaws.com/groups/global/AllUsers"),
    /** Every caller whose request is signed, of any account. */
    AUTHENTICATED_USERS(
        "AuthenticatedUsers", "http://acs.amazonaws.com/groups/global/AuthenticatedUsers"),
    /** The delivery of access logs. */
    LOG_DELIVERY("LogDelivery", "http://acs.amazonaws.com/groups/s3/LogDelivery");

    private final String id;
    private final String uri;

    Group(String id, String uri) {
      this.id = id;
      this.uri = uri;
    }

    @Override
    public String id() {
      return id;
    }

    /** The URI that names the group in requests and responses. */
    public String uri() {
      return uri;
    }

    /** Whether grants to the group make a bucket or object public. */
    public boolean isPublic() {
      return this != LOG_DELIVERY;
    }

    public static Optional<Group> ofUri(String uri) {
      for (var group : values()) {
        if (group.uri.equals(uri)) {
          return Optional.of(group);
        }
      }
      return Optional.empty();
    }
  }

  /** Finds the grantee by its name in the stored form. */
  static Grantee ofId(String id) {
    for (var group : Group.values()) {
      if (group.id.equals(id)) {
        return group;
      }
    }
    return new Account(id);
  }
}
