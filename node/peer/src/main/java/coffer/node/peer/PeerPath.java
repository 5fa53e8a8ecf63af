package coffer.node.peer;

import java.util.List;
import java.util.Optional;

/**
 * The table of all calls between nodes: the path of each, its kind of traffic, and who may make it.
 * A path that ends with {@code /} or {@code ?} has a tail, such as the name of a group. The first
 * path that matches counts. {@code docs/design/formats.md} describes the bodies.
 */
public enum PeerPath {
  // The calls that clients wait for come first, so that they are found first.
  CHUNKS("/chunks/", PeerTraffic.CHUNKS),
  /** Its handler accepts nothing from a node that has not joined but that node's announcement. */
  REGION_INDEX("/index/region", PeerTraffic.INDEX, Access.JOINING),
  FOLLOWER_READ("/index/objects/read", PeerTraffic.INDEX),
  INDEX("/index/", PeerTraffic.INDEX),
  TERM("/term/", PeerTraffic.CONTROL),
  ISSUE_SESSION("/sessions/issue", PeerTraffic.SESSIONS),
  READ_SESSIONS("/sessions/read", PeerTraffic.SESSIONS),
  DOUBT_SESSION("/sessions/doubt", PeerTraffic.SESSIONS),
  OBEYS_REVOCATION("/sessions/obeys", PeerTraffic.SESSIONS),
  RECEIVE_MESSAGES("/queues/receive", PeerTraffic.QUEUES),
  EXTEND_MESSAGES("/queues/extend", PeerTraffic.QUEUES),
  DELETE_MESSAGES("/queues/delete", PeerTraffic.QUEUES),
  PURGE_QUEUE("/queues/purge", PeerTraffic.QUEUES),
  COUNT_MESSAGES("/queues/count", PeerTraffic.QUEUES),

  // Health.
  PING("/ping", PeerTraffic.STATUS, Access.JOINING),
  STATUS("/status", PeerTraffic.STATUS),
  STATUS_AFTER_PROBES("/status?probe", PeerTraffic.STATUS),
  STATUS_EDITION("/status?", PeerTraffic.STATUS),
  LOAD("/pace/load", PeerTraffic.CONTROL),
  PACE("/pace/limits", PeerTraffic.CONTROL),
  CAPACITY("/layout/capacity", PeerTraffic.CONTROL),
  STORED_BYTES("/layout/stored/", PeerTraffic.CONTROL),
  KNOWN_PIECES("/copies/known"),
  READABLE_PIECES("/copies/readable"),
  COMPARE_SHARE("/copies/share"),
  VERIFY_CHUNK("/copies/verify/"),
  DOUBT_PIECE("/copies/doubt/"),
  CHECK("/check/"),

  // Membership.
  JOIN("/join", PeerTraffic.BACKGROUND, Access.ANYONE),
  SETTINGS("/settings", PeerTraffic.BACKGROUND, Access.JOINING),
  GREET("/greet", PeerTraffic.CONTROL, Access.ANY_RELEASE),
  LEVEL("/features/level", PeerTraffic.CONTROL, Access.ANY_RELEASE),
  /** Only release 0.5.0 calls it. */
  FEATURE("/features/", PeerTraffic.CONTROL),
  ZONE("/zone", PeerTraffic.CONTROL),
  FOLDER_IS_COPY("/copied/"),
  FENCED("/fenced", PeerTraffic.CONTROL, Access.ANY_RELEASE),
  KEY_WITNESS("/fenced/key", PeerTraffic.CONTROL, Access.ANYONE),
  RECOVERY_HOLDINGS("/recover/holdings", PeerTraffic.CONTROL),
  RECOVERY_LOSS("/recover/loss", PeerTraffic.CONTROL),
  RECOVERY_FENCE("/recover/fence", PeerTraffic.CONTROL),
  RECOVERY_FORM("/recover/form", PeerTraffic.CONTROL),
  ROOT_KEY("/root-key", PeerTraffic.CONTROL, Access.JOINING),
  AUTHORITY("/authority", PeerTraffic.CONTROL),

  // Replicas of the index.
  HISTORY("/history/", PeerTraffic.CONTROL),
  CHECKPOINT("/snapshot/v2/"),
  SNAPSHOT("/snapshot/"),

  // Repair and the deletion of garbage.
  LIST_BARRIER("/list/barrier"),
  LIST_DIGESTS("/list/digests"),
  LIST_CUT("/list/cut"),
  LIST_PAGE("/list/page"),
  LIST_FIND("/list/find"),
  LIST_SCAN("/list/scan"),
  NEW_BLOBS("/notices/new"),
  MISSED_BLOBS("/notices/gap"),
  CONFIRM_PIECES("/repair/confirm"),
  COUNT_DRIVES("/repair/drives"),
  RECHECK_PIECES("/repair/doubt"),
  READ_HOLDS("/holds/spare"),

  // Administration.
  ADMIN("/admin/v1"),
  BACKUP("/backup"),
  SEARCH_AUDIT_LOG("/audit"),
  LIST_AUDIT_LOGS("/held-audit-logs"),
  READ_AUDIT_LOG("/held-audit-bytes");

  /** Who may call a path. Only {@link #ANYONE} lets a fenced node in. */
  enum Access {
    MEMBERS,
    /** Also nodes with a certificate of the cluster that have not joined, or were removed. */
    JOINING,
    /** As {@link #JOINING}, and also nodes whose release is too old. */
    ANY_RELEASE,
    /** Also clients without a certificate. The handler must authorize each call by its body. */
    ANYONE
  }

  private static final List<PeerPath> ALL = List.of(values());

  private final String text;
  private final PeerTraffic traffic;
  private final Access access;
  private final boolean hasTail;

  PeerPath(String text) {
    this(text, PeerTraffic.BACKGROUND);
  }

  PeerPath(String text, PeerTraffic traffic) {
    this(text, traffic, Access.MEMBERS);
  }

  PeerPath(String text, PeerTraffic traffic, Access access) {
    this.text = text;
    this.traffic = traffic;
    this.access = access;
    hasTail = text.endsWith("/") || text.endsWith("?");
  }

  /** The path of a request's target; empty if this release has no such call. */
  public static Optional<PeerPath> of(String target) {
    for (var path : ALL) {
      if (path.hasTail ? target.startsWith(path.text) : target.equals(path.text)) {
        return Optional.of(path);
      }
    }
    return Optional.empty();
  }

  /** The path as it is sent, without a tail. */
  public String text() {
    return text;
  }

  PeerTraffic traffic() {
    return traffic;
  }

  Access access() {
    return access;
  }
}
