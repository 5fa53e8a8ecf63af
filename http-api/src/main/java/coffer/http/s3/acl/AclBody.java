package coffer.http.s3.acl;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.http.wire.XmlBodies;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.acl.Acl.Grant;
import coffer.store.acl.Grantee;
import coffer.store.acl.Permission;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The request of PutBucketAcl and PutObjectAcl, which has the ACL either in its headers or in an
 * {@code AccessControlPolicy} document.
 *
 * @param owner the canonical user ID in the document, which must be that of the present owner
 */
public record AclBody(Optional<String> owner, RequestedAcl acl) {
  /** Maximum size of the document in bytes. */
  public static final int BYTES_MAX = 64 * 1024;

  /**
   * Fails with MissingSecurityHeader if there is no ACL, with UnexpectedContent if there are two,
   * and with MalformedACLError or InvalidArgument for an invalid one.
   */
  public static AclBody of(Headers headers, byte[] body) {
    var inHeaders = RequestedAcl.of(headers);
    if (inHeaders.isPresent()) {
      if (body.length > 0) {
        throw new S3Exception(S3Error.UnexpectedContent);
      }
      return new AclBody(Optional.empty(), inHeaders.get());
    }
    if (body.length == 0) {
      throw new S3Exception(
          S3Error.MissingSecurityHeader,
          "Your request was missing a required header",
          Map.of("MissingHeaderName", RequestedAcl.CANNED));
    }
    var policy = read(body);
    var owner = policy.child("Owner").flatMap(of -> of.childText("ID"));
    owner.ifPresent(id -> GrantHeaders.account("CanonicalUser/ID", id));
    var grants = grants(policy.child("AccessControlList").orElseThrow().children("Grant"));
    return new AclBody(owner, new RequestedAcl.Grants(grants));
  }

  /** Reads {@code Grant} elements; fails with InvalidArgument for an unknown grantee. */
  public static List<Grant> grants(List<XmlElement> elements) {
    GrantHeaders.requireCount(elements.size());
    var grants = new ArrayList<Grant>();
    for (var grant : elements) {
      grants.add(
          new Grant(
              grantee(grant.child("Grantee").orElseThrow()),
              Permission.valueOf(grant.childText("Permission").orElseThrow())));
    }
    return grants;
  }

  private static XmlElement read(byte[] body) {
    try {
      return XmlBodies.ACL.read(body);
    } catch (StoreException malformed) {
      var message = malformed.getMessage();
      throw new S3Exception(
          S3Error.MalformedACLError,
          message == null ? S3Error.MalformedACLError.message() : message);
    }
  }

  private static Grantee grantee(XmlElement named) {
    var id = named.childText("ID");
    if (id.isPresent()) {
      return GrantHeaders.account("CanonicalUser/ID", id.get().strip());
    }
    var uri = named.childText("URI");
    if (uri.isPresent()) {
      return GrantHeaders.group("Group/URI", uri.get().strip());
    }
    throw named
        .childText("EmailAddress")
        .map(GrantHeaders::email)
        .orElseGet(
            () ->
                new S3Exception(
                    S3Error.MalformedACLError,
                    S3Error.MalformedACLError.message()
                        + ": Grantee has none of ID, URI and EmailAddress"));
  }

  /**
   * Returns the ACL for a bucket or object. Fails with AccessDenied if the document names another
   * owner.
   */
  public Acl of(String presentOwner, String bucketOwner) {
    if (owner.filter(id -> !id.equals(presentOwner)).isPresent()) {
      throw new S3Exception(S3Error.AccessDenied, "Access Denied: an ACL cannot change the owner.");
    }
    return acl.of(presentOwner, bucketOwner);
  }
}
