package coffer.node.peer.partition;

import coffer.node.peer.placement.PieceId;
import java.util.Optional;

/**
 * What the list and the catalogue say of one piece of a blob.
 *
 * @param pieceId the text of a {@link PieceId}
 * @param listed the blob's entry
 * @param wanted whether the blob is listed, and the piece in the node's share
 */
public record Difference(
    String pieceId, Optional<ListedBlob> listed, boolean wanted, Optional<HeldBlob> held) {

  /** What there is to do. */
  public enum Kind {
    /** It should be here, and is not, or only in part. */
    MISSING,
    /** It is whole here, and belongs on another node or on none. */
    SURPLUS,
    /** It is here, and its blob is not in the list. */
    UNNAMED,
    /** Nothing: it is as it should be, garbage, or a fragment of a blob that is elsewhere. */
    HARMLESS
  }

  public String blobId() {
    return PieceId.blobOf(pieceId);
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
    return (wanted ? Digest.of(pieceId) : Digest.EMPTY)
        .minus(held.map(HeldBlob::digest).orElse(Digest.EMPTY));
  }
}
