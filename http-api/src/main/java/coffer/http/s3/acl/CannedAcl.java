package coffer.http.s3.acl;

import static coffer.store.acl.Grantee.Group.ALL_USERS;
import static coffer.store.acl.Grantee.Group.AUTHENTICATED_USERS;
import static coffer.store.acl.Grantee.Group.LOG_DELIVERY;

import coffer.store.acl.Acl;
import coffer.store.acl.Acl.Grant;
import coffer.store.acl.Grantee;
import coffer.store.acl.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A predefined ACL. See the table "Canned ACL" on the AWS page "ACL overview". */
enum CannedAcl {
  PRIVATE,
  PUBLIC_READ,
  PUBLIC_READ_WRITE,
  AUTHENTICATED_READ,
  AWS_EXEC_READ,
  LOG_DELIVERY_WRITE,
  BUCKET_OWNER_READ,
  BUCKET_OWNER_FULL_CONTROL;

  /** The canonical user ID by which Amazon EC2 reads images. */
  private static final Grantee EC2 =
      new Grantee.Account("6aa5a366c34c1cbe25dc49211496e913e0351eb0e8c37aa3477e40942ec6b97c");

  private final String value = name().toLowerCase(Locale.ROOT).replace('_', '-');

  static Optional<CannedAcl> of(String name) {
    for (var canned : values()) {
      if (canned.value.equals(name)) {
        return Optional.of(canned);
      }
    }
    return Optional.empty();
  }

  /**
   * @param owner of the bucket or object
   * @param bucketOwner equal to {@code owner} for buckets
   */
  Acl acl(String owner, String bucketOwner) {
    var grants = new ArrayList<>(Acl.ofOwner(owner).grants());
    grants.addAll(
        switch (this) {
          case PRIVATE -> List.of();
          case PUBLIC_READ -> List.of(new Grant(ALL_USERS, Permission.READ));
          case PUBLIC_READ_WRITE ->
              List.of(
                  new Grant(ALL_USERS, Permission.READ), new Grant(ALL_USERS, Permission.WRITE));
          case AUTHENTICATED_READ -> List.of(new Grant(AUTHENTICATED_USERS, Permission.READ));
          case AWS_EXEC_READ -> List.of(new Grant(EC2, Permission.READ));
          case LOG_DELIVERY_WRITE ->
              List.of(
                  new Grant(LOG_DELIVERY, Permission.WRITE),
                  new Grant(LOG_DELIVERY, Permission.READ_ACP));
          case BUCKET_OWNER_READ -> toBucketOwner(owner, bucketOwner, Permission.READ);
          case BUCKET_OWNER_FULL_CONTROL ->
              toBucketOwner(owner, bucketOwner, Permission.FULL_CONTROL);
        });
    return new Acl(owner, grants);
  }

  private static List<Grant> toBucketOwner(
      String owner, String bucketOwner, Permission permission) {
    return owner.equals(bucketOwner)
        ? List.of()
        : List.of(new Grant(new Grantee.Account(bucketOwner), permission));
  }
}
