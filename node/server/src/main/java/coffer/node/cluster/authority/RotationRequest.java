package coffer.node.cluster.authority;

import java.util.List;

/**
 * What the operator asks of a rotation. At most one of the flags is set.
 *
 * @param prepare only adds the new authority, so that clients can be told to trust it
 * @param finish only finishes the rotation that is in progress
 * @param force goes on although clients may not trust the new authority yet
 * @param without the names of members that do not get the new authority, and are shut out
 */
public record RotationRequest(
    boolean prepare, boolean finish, boolean force, List<String> without) {
  /** A whole rotation on all members, whatever clients trust. */
  public static RotationRequest forced() {
    return new RotationRequest(false, false, true, List.of());
  }
}
