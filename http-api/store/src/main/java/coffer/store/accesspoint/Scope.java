package coffer.store.accesspoint;

import java.util.List;

/**
 * The scope of an access point for a directory bucket: what its sessions can reach at most. See the
 * AWS page "Manage the scope of your access points for directory buckets".
 *
 * @param prefixes the prefixes of keys; empty for all keys
 * @param permissions names of operations, such as {@code GetObject}; empty for all
 */
public record Scope(List<String> prefixes, List<String> permissions) {
  /** The permissions that a scope can name. */
  public static final List<String> PERMISSIONS =
      List.of(
          "GetObject",
          "GetObjectAttributes",
          "ListMultipartUploadParts",
          "ListBucket",
          "ListBucketMultipartUploads",
          "PutObject",
          "DeleteObject",
          "AbortMultipartUpload");

  /** The prefixes together must be shorter. */
  public static final int PREFIX_BYTES = 256;

  private static final String SERVICE = "s3:";
  private static final String VERSION = "Version";

  public Scope {
    prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    permissions = permissions == null ? List.of() : List.copyOf(permissions);
  }

  /**
   * Whether an operation is within the scope.
   *
   * @param action for example {@code s3:GetObject}
   * @param path the key, or the prefix of a listing
   */
  public boolean permits(String action, String path) {
    return (permissions.isEmpty() || permissions.contains(permission(action)))
        && (prefixes.isEmpty() || prefixes.stream().anyMatch(path::startsWith));
  }

  /** Directory buckets have no versions, so that both forms of an action mean the same. */
  private static String permission(String action) {
    var name = action.startsWith(SERVICE) ? action.substring(SERVICE.length()) : action;
    return name.endsWith(VERSION) ? name.substring(0, name.length() - VERSION.length()) : name;
  }
}
