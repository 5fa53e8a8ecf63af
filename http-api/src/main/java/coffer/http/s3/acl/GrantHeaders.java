package coffer.http.s3.acl;

import static coffer.http.s3.acl.RequestedAcl.invalid;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.acl.Acl;
import coffer.store.acl.Acl.Grant;
import coffer.store.acl.Grantee;
import coffer.store.acl.Permission;
import coffer.store.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The parser of {@code x-amz-grant-*} headers and the names of grantees. */
final class GrantHeaders {
  private static final Map<String, Permission> PERMISSIONS =
      Map.of(
          "x-amz-grant-full-control", Permission.FULL_CONTROL,
          "x-amz-grant-write", Permission.WRITE,
          "x-amz-grant-write-acp", Permission.WRITE_ACP,
          "x-amz-grant-read", Permission.READ,
          "x-amz-grant-read-acp", Permission.READ_ACP);

  private GrantHeaders() {}

  /**
   * Parses headers such as {@code x-amz-grant-read: id="...", uri="..."}.
   *
   * @param headers values by name
   */
  static List<Grant> parse(Map<String, String> headers) {
    var grants = new ArrayList<Grant>();
    headers.forEach(
        (name, value) -> {
          var permission = PERMISSIONS.get(name);
          if (permission == null) {
            throw invalid(name, value, "There is no such permission.");
          }
          for (var grantee : value.split(",", -1)) {
            grants.add(new Grant(grantee(name, value, grantee.strip()), permission));
          }
        });
    requireCount(grants.size());
    return grants;
  }

  private static Grantee grantee(String header, String value, String text) {
    int equals = text.indexOf('=');
    if (equals > 0) {
      var kind = text.substring(0, equals).strip();
      var name = unquoted(text.substring(equals + 1).strip());
      switch (kind) {
        case "id" -> {
          return account("id", name);
        }
        case "uri" -> {
          return group("uri", name);
        }
        case "emailAddress" -> throw email(name);
        default -> {}
      }
    }
    throw invalid(header, value, "Argument format not recognized");
  }

  private static String unquoted(String text) {
    return text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"")
        ? text.substring(1, text.length() - 1)
        : text;
  }

  /**
   * Returns an account by its canonical user ID. Fails with InvalidArgument if it cannot be one.
   *
   * @param argument the name of the value in the error
   */
  static Grantee account(String argument, String id) {
    boolean valid = id.length() == 64 || id.equals(Acl.ANONYMOUS);
    if (!valid || !Ascii.only(id, Ascii::isLowerHex)) {
      throw invalid(argument, id, "Invalid id");
    }
    return new Grantee.Account(id);
  }

  static Grantee group(String argument, String uri) {
    return Grantee.Group.ofUri(uri).orElseThrow(() -> invalid(argument, uri, "Invalid group uri"));
  }

  /** The error for every e-mail address, as on AWS since October 2025. */
  static S3Exception email(String address) {
    return new S3Exception(
        S3Error.MethodNotAllowed,
        "ACLs cannot name accounts by e-mail address: use the canonical user ID.",
        Map.of("EmailAddress", address));
  }

  static void requireCount(int grants) {
    if (grants > Acl.GRANTS_MAX) {
      throw new S3Exception(
          S3Error.InvalidRequest, "An ACL has at most " + Acl.GRANTS_MAX + " grants.");
    }
  }
}
