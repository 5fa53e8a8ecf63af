package coffer.node.peer;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The ids of a node and of those that take over its drives, one after another. They have the same
 * first half, so the members, the layouts and the drives all tell a successor without a record of
 * it.
 */
public final class SuccessorIds {
  private static final int ID_DIGITS = 32;
  private static final int KEPT_DIGITS = 16;

  private SuccessorIds() {}

  /** A new id for the node that takes this one's place. */
  public static String successorOf(String nodeId) {
    return nodeId.substring(0, KEPT_DIGITS)
        + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  }

  /** Whether these are two nodes of which one has taken the other's place. */
  public static boolean related(String one, String other) {
    return one.length() == ID_DIGITS
        && !one.equals(other)
        && one.regionMatches(0, other, 0, KEPT_DIGITS);
  }
}
