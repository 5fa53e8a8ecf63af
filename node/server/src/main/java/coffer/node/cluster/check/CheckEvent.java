package coffer.node.cluster.check;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A line of the answer to a {@link Question.Check}. An answer without {@link End} is cut off. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
@JsonSubTypes({
  @JsonSubTypes.Type(value = CheckEvent.Unreadable.class, name = "unreadable"),
  @JsonSubTypes.Type(value = CheckEvent.DamagedMirror.class, name = "damaged-mirror"),
  @JsonSubTypes.Type(value = CheckEvent.Gap.class, name = "gap"),
  @JsonSubTypes.Type(value = CheckEvent.Progress.class, name = "progress"),
  @JsonSubTypes.Type(value = CheckEvent.End.class, name = "end")
})
public sealed interface CheckEvent {
  /**
   * A version of an object, or an upload in progress, that cannot be read.
   *
   * @param versionId null for an upload, and if the row that has it is damaged
   * @param uploadId null for an object
   */
  record Unreadable(
      String bucket, String key, @Nullable String versionId, @Nullable String uploadId, Cause cause)
      implements CheckEvent {}

  /** A mirror of a standalone node's keys, log and index, which is rebuilt. */
  record DamagedMirror(String folder, String reason) implements CheckEvent {}

  /** Something that could not be looked at, as a sentence. */
  record Gap(String reason) implements CheckEvent {}

  /**
   * What has been looked at since the last event of this kind.
   *
   * @param bytes stored bytes that were read, without their further copies
   * @param badPieces pieces of readable blobs that could not be read
   */
  record Progress(long buckets, long objects, long bytes, long badPieces) implements CheckEvent {}

  /** The last line. */
  record End() implements CheckEvent {}

  /** Why an object cannot be read, the least bad first. */
  enum Cause {
    /** Nothing is damaged, but its KMS key, or imported material of that key, has been deleted. */
    KEY_DELETED,
    /** Nodes or drives that may have its data do not answer. */
    UNAVAILABLE,
    /** Its rows in the index are damaged. */
    DAMAGED,
    /** What is sound of its data does not make it up. */
    LOST
  }

  /** A receiver of events. */
  @FunctionalInterface
  interface Sink {
    void accept(CheckEvent event) throws IOException;
  }
}
