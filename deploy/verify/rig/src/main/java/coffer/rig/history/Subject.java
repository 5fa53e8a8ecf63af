package coffer.rig.history;

/** The bucket and key of an operation; for a listing, the prefix. */
public record Subject(String bucket, String key) {
  @Override
  public String toString() {
    return bucket + "/" + key;
  }
}
