package coffer.node.peer.partition;

/**
 * A copy of a blob on this node.
 *
 * @param chunks their number; 0 if the copy is incomplete
 */
public record HeldBlob(String blobId, int chunks, long storedBytes) {
  public boolean whole() {
    return chunks > 0;
  }

  /** What it adds to the digest of its partition; an incomplete copy matches no listed blob. */
  public Digest digest() {
    var digest = Digest.of(blobId);
    return whole() ? digest : new Digest(1, /* high= */ digest.low(), /* low= */ digest.high());
  }
}
