package coffer.node.peer.partition;

/** Thrown by a {@link BlobList} that is being built, or has just found that it must be. */
public final class IncompleteListException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public IncompleteListException() {
    super("the list of blobs is being built");
  }
}
