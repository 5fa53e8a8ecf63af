package coffer.store.acl;

import coffer.policy.Principal;
import coffer.store.identity.CanonicalId;
import coffer.store.text.XmlWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The access control list of a bucket or object. See the AWS page "Access control list (ACL)
 * overview".
 *
 * <p>Stored as the owner, then {@code PERMISSION:GRANTEE} for each grant, separated by spaces.
 *
 * @param owner the canonical user ID of the owner
 */
public record Acl(String owner, List<Grant> grants) {
  /** The name under which the ACL of an object is stored among its headers. */
  public static final String HEADER = "x-amz-acl";

  /** Maximum number of grants. */
  public static final int GRANTS_MAX = 100;

  /** The owner of objects that were stored without a signature, as on AWS. */
  public static final String ANONYMOUS = "65a011a29cdf8ec533ec3d1ccaae921c";

  /** A permission of one grantee. */
  public record Grant(Grantee grantee, Permission permission) {}

  public Acl {
    grants = List.copyOf(grants);
  }

  /** The default ACL: the owner has full control, and nobody else any permission. */
  public static Acl ofOwner(String owner) {
    return new Acl(owner, List.of(new Grant(new Grantee.Account(owner), Permission.FULL_CONTROL)));
  }

  /** Returns the canonical user ID of a caller's account. */
  public static String idOf(Principal caller) {
    return caller.type() == Principal.Type.ANONYMOUS ? ANONYMOUS : CanonicalId.of(caller.account());
  }

  /** Whether a grant gives everybody, or everybody with credentials, a permission. */
  public boolean isPublic() {
    for (var grant : grants) {
      if (isPublic(grant.grantee())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isPublic(Grantee grantee) {
    return grantee instanceof Grantee.Group group && group.isPublic();
  }

  /**
   * Whether the ACL grants a permission to a caller.
   *
   * @param ignorePublic whether public grants have no effect ({@code IgnorePublicAcls})
   */
  public boolean grants(Permission asked, Principal caller, boolean ignorePublic) {
    for (var grant : grants) {
      if (grant.permission().includes(asked)
          && !(ignorePublic && isPublic(grant.grantee()))
          && isTo(grant.grantee(), caller)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the ACL lets S3 deliver access logs to the bucket. */
  public boolean permitsLogDelivery() {
    return grantsLogDelivery(Permission.WRITE) && grantsLogDelivery(Permission.READ_ACP);
  }

  private boolean grantsLogDelivery(Permission asked) {
    for (var grant : grants) {
      if (grant.grantee() == Grantee.Group.LOG_DELIVERY && grant.permission().includes(asked)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isTo(Grantee grantee, Principal caller) {
    boolean signed = caller.type() != Principal.Type.ANONYMOUS;
    return switch (grantee) {
      case Grantee.Group.ALL_USERS -> true;
      case Grantee.Group.AUTHENTICATED_USERS -> signed;
      case Grantee.Group.LOG_DELIVERY -> false;
      case Grantee.Account(var id) -> signed && id.equals(CanonicalId.of(caller.account()));
    };
  }

  /** Returns the stored form. */
  public String text() {
    var text = new StringBuilder(owner);
    for (var grant : grants) {
      text.append(' ').append(grant.permission()).append(':').append(grant.grantee().id());
    }
    return text.toString();
  }

  /** Reads the stored form. */
  public static Acl parse(String text) {
    var words = text.split(" ");
    var grants = new ArrayList<Grant>(words.length - 1);
    for (int at = 1; at < words.length; at++) {
      int colon = words[at].indexOf(':');
      grants.add(
          new Grant(
              Grantee.ofId(words[at].substring(colon + 1)),
              Permission.valueOf(words[at].substring(0, colon))));
    }
    return new Acl(words[0], grants);
  }

  /** Returns the {@code AccessControlPolicy} document, with the grants to groups first. */
  public byte[] xml() {
    var xml = XmlWriter.document("AccessControlPolicy");
    xml.open("Owner").text("ID", owner).text("DisplayName", owner).close();
    xml.open("AccessControlList");
    grants.stream().filter(Acl::isToGroup).forEach(grant -> write(xml, grant));
    grants.stream().filter(grant -> !isToGroup(grant)).forEach(grant -> write(xml, grant));
    return xml.bytes();
  }

  private static boolean isToGroup(Grant grant) {
    return grant.grantee() instanceof Grantee.Group;
  }

  private static void write(XmlWriter xml, Grant grant) {
    xml.open("Grant");
    switch (grant.grantee()) {
      case Grantee.Account(var id) ->
          xml.openTyped("Grantee", "CanonicalUser").text("ID", id).text("DisplayName", id);
      case Grantee.Group group -> xml.openTyped("Grantee", "Group").text("URI", group.uri());
    }
    xml.close().text("Permission", grant.permission().name()).close();
  }
}
