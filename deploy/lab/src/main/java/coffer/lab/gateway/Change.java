package coffer.lab.gateway;

import java.util.List;
import java.util.Optional;

/** What a request does to objects if S3 carries it out. Keys are in the bucket of the request. */
public sealed interface Change {
  /** The request is not about the bytes of an object, or cannot have been carried out. */
  Change NONE = new None();

  /** See {@link #NONE}. */
  record None() implements Change {}

  /** The request's object is read in its latest version, and so is known to be there. */
  record Read() implements Change {}

  /**
   * An object is written as a whole.
   *
   * @param content empty if it is not known
   */
  record Stored(String key, Optional<Content> content) implements Change {}

  /** Bytes are added to the request's object, which has {@code offset} bytes before. */
  record Appended(long offset, Content content) implements Change {}

  /** The latest version of another object is copied to the request's. */
  record Copied(String sourceBucket, String sourceKey) implements Change {}

  /** Another object gets the request's key. */
  record Renamed(String sourceKey) implements Change {}

  /**
   * A part of a multipart upload is written.
   *
   * @param content empty if it is not known
   */
  record PartStored(String uploadId, String number, Optional<Content> content) implements Change {}

  /** The parts with these numbers become the request's object. */
  record Completed(String uploadId, List<String> numbers) implements Change {}

  /** Objects, or versions of them, are deleted. */
  record Deleted(List<String> keys) implements Change {}

  /** Objects are changed, but the request does not tell which. */
  record Unknown() implements Change {}

  /** Returns what the operation alone tells. */
  static Change of(S3Call call) {
    return switch (call.operation()) {
      case "PutObject", "CopyObject", "CompleteMultipartUpload" ->
          new Stored(call.key(), Optional.empty());
      case "DeleteObject" -> new Deleted(List.of(call.key()));
      case "DeleteObjects", "RenameObject", "PostObject" -> new Unknown();
      default -> NONE;
    };
  }
}
