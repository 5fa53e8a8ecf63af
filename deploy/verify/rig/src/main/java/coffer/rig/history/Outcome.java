package coffer.rig.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The outcome of a call from the client's view, which may be unknown. */
public sealed interface Outcome {
  /** Whether the call was sent to a node. */
  default boolean reachedNode() {
    return true;
  }

  /** The write succeeded. The ETag is empty for a delete, or if it was not returned. */
  record Written(Optional<String> etag) implements Outcome {}

  /** The read returned a value. */
  record Found(long value, String etag) implements Outcome {}

  /** 404: the key, or the source of a copy or rename, does not exist. */
  record Absent() implements Outcome {}

  /** 412: the condition failed. */
  record ConditionFailed() implements Outcome {}

  /** The pages of a listing, in order. */
  record Listed(List<Page> pages) implements Outcome {
    public Listed {
      pages = List.copyOf(pages);
    }

    /** Returns the last part of each key with a prefix of its ETag. */
    @Override
    public String toString() {
      return pages.stream()
          .map(page -> page.entries().stream().map(Entry::brief).toList().toString())
          .collect(Collectors.joining(" then ", "Listed", ""));
    }
  }

  /**
   * The read returned bytes or headers that no write created.
   *
   * @param why a description of the error
   */
  record Wrong(String why) implements Outcome {}

  /** A definite refusal without effect, which reveals nothing about the key. */
  record Refused(String error) implements Outcome {
    private static final String NOT_CONNECTED = "not connected: ";

    /** The call reached no node. */
    public static Refused notConnected(String cause) {
      return new Refused(NOT_CONNECTED + cause);
    }

    @Override
    public boolean reachedNode() {
      return !error.startsWith(NOT_CONNECTED);
    }
  }

  /** No definite response: the call may have taken effect, may do so later, or never. */
  record Unknown(String error) implements Outcome {}

  /** Returns the type in Jepsen's histories: {@code ok}, {@code fail} or {@code info}. */
  default String type() {
    return switch (this) {
      case Written _, Found _, Absent _, ConditionFailed _, Listed _, Wrong _ -> "ok";
      case Refused _ -> "fail";
      case Unknown _ -> "info";
    };
  }

  /**
   * A page of a listing.
   *
   * @param invoked time of the request, in ns of the history's clock
   */
  record Page(long invoked, long returned, List<Entry> entries, boolean truncated) {
    public Page {
      entries = List.copyOf(entries);
    }
  }

  /** A key in a page. */
  record Entry(String key, String etag) {
    String brief() {
      return key.substring(key.lastIndexOf('/') + 1)
          + "="
          + etag.substring(0, Math.min(8, etag.length()));
    }
  }
}
