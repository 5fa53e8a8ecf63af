package coffer.node.peer.partition;

import java.util.Optional;

/**
 * What the list and the catalogue say of one blob.
 *
 * @param wanted whether it is listed, and in the node's share
 */
public record Difference(
    String blobId, Optional<ListedBlob> listed, boolean wanted, Optional<HeldBlob> held) {

  /** What there is to do. */
  public enum Kind {
    /** It should be here, and is not, or only in part. */
    MISSING,
    /** It is whole here, and belongs on other nodes. */
    SURPLUS,
    /** It is here, and not in the list. */
    UNNAMED,
    /** Nothing: it is as it should be, garbage, or a fragment of a blob that is elsewhere. */
    HARMLESS
  }

  public Kind kind() {
    if (listed.isEmpty()) {
      return held.isPresent() ? Kind.UNNAMED : Kind.HARMLESS;
    }
    boolean whole = held.filter(HeldBlob::whole).isPresent();
    if (listed.get().garbage() || wanted == whole) {
      return Kind.HARMLESS;
    }
    return wanted ? Kind.MISSING : Kind.SURPLUS;
  }

  /** What it adds to the share's digest minus the catalogue's; empty if the two agree. */
  public Digest digest() {
    return (wanted ? Digest.of(blobId) : Digest.EMPTY)
        .minus(held.map(HeldBlob::digest).orElse(Digest.EMPTY));
  }
}
