package coffer.lab.report;

import coffer.lab.gateway.Change;
import coffer.lab.gateway.Content;
import coffer.lab.gateway.CustomerKey;
import coffer.lab.gateway.RequestRecord;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The objects that S3 has acknowledged or handed out, so that it can be checked later whether they
 * are there, with the same content.
 */
public final class WrittenObjects {
  private static final int OBJECTS_MAX = 100_000;

  /** More writes than these that overlap or have no answer leave the content open. */
  private static final int CANDIDATES_MAX = 64;

  /** The success of a form that names a page to go on with. */
  private static final int SEE_OTHER = 303;

  /** The name of an object. */
  public record Name(String bucket, String key) {}

  /**
   * What may be found under a name.
   *
   * @param etags of the last writes; several if they ran at the same time
   * @param anyEtag whether a write without an answer may have replaced them
   * @param mayBeAbsent whether a deletion may have come last
   * @param until the end of the last change
   * @param contents of the last writes, with or without an answer; none if one is not known
   * @param keys that these writes were encrypted with
   */
  public record State(
      Set<String> etags,
      boolean anyEtag,
      boolean mayBeAbsent,
      Instant until,
      Set<Content> contents,
      Set<CustomerKey> keys) {
    public State {
      etags = Set.copyOf(etags);
      contents = Set.copyOf(contents);
      keys = Set.copyOf(keys);
    }

    /** Creates the state of an object whose content is not known. */
    public State(Set<String> etags, boolean anyEtag, boolean mayBeAbsent, Instant until) {
      this(etags, anyEtag, mayBeAbsent, until, Set.of(), Set.of(CustomerKey.NONE));
    }

    /** Whether the object may have this ETag now. */
    public boolean allows(String etag) {
      return anyEtag || etags.contains(etag);
    }

    /** Whether this may be the object now: by its content if that is known, else by its ETag. */
    public boolean allows(String etag, Content content) {
      return contents.isEmpty() ? allows(etag) : contents.contains(content);
    }

    /** Returns the state of an object that is this one or the other. */
    private State or(State other, boolean absent) {
      var last = until.isAfter(other.until) ? until : other.until;
      var allEtags = union(etags, other.etags);
      var allContents = union(contents, other.contents);
      boolean open = contents.isEmpty() || other.contents.isEmpty();
      return Math.max(allEtags.size(), allContents.size()) > CANDIDATES_MAX
          ? new State(Set.of(), true, absent, last, Set.of(), other.keys)
          : new State(
              allEtags,
              anyEtag || other.anyEtag,
              absent,
              last,
              open ? Set.of() : allContents,
              union(keys, other.keys));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
      var all = new HashSet<>(some);
      all.addAll(others);
      return all;
    }
  }

  /**
   * @param deleted the end of the last deletion
   */
  private record Entry(State state, Instant deleted) {}

  private final LinkedHashMap<Name, Entry> objects = new LinkedHashMap<>();
  private final UploadedParts parts = new UploadedParts();
  private long forgotten;

  synchronized void add(RequestRecord attempt) {
    boolean refused =
        attempt.status() >= 300 && attempt.status() < 500 && attempt.status() != SEE_OTHER;
    if (refused) {
      return;
    }
    var bucket = attempt.call().bucket();
    var name = new Name(bucket, attempt.call().key());
    switch (attempt.change()) {
      case Change.None() -> {}
      case Change.Read() -> {
        if (attempt.acknowledged() && !objects.containsKey(name)) {
          write(name, attempt, Optional.empty());
        }
      }
      case Change.Stored(var key, var content) -> write(new Name(bucket, key), attempt, content);
      case Change.Appended(var offset, var more) -> {
        var before = content(name, attempt).filter(content -> content.size() == offset);
        write(name, attempt, before.map(content -> content.followedBy(more)));
      }
      case Change.Copied(var from, var key) ->
          write(name, attempt, content(new Name(from, key), attempt));
      case Change.Renamed(var key) -> {
        var content = content(new Name(bucket, key), attempt);
        delete(new Name(bucket, key), attempt);
        write(name, attempt, content);
      }
      case Change.PartStored part -> parts.add(part, attempt.acknowledged());
      case Change.Completed upload -> write(name, attempt, parts.joined(upload));
      case Change.Deleted(var keys) -> keys.forEach(key -> delete(new Name(bucket, key), attempt));
      case Change.Unknown() ->
          objects.keySet().stream()
              .filter(other -> other.bucket().equals(bucket))
              .toList()
              .forEach(this::forget);
    }
  }

  /** Returns the content that an attempt has found under a name, if that is certain. */
  private Optional<Content> content(Name name, RequestRecord attempt) {
    return Optional.ofNullable(objects.get(name))
        .map(Entry::state)
        .filter(state -> state.contents().size() == 1 && !state.until().isAfter(attempt.begin()))
        .map(state -> state.contents().iterator().next());
  }

  private void delete(Name name, RequestRecord attempt) {
    put(name, new Entry(new State(Set.of(), true, true, attempt.end()), attempt.end()));
  }

  private void write(Name name, RequestRecord attempt, Optional<Content> content) {
    var written = written(attempt, content);
    var before = objects.getOrDefault(name, new Entry(written, Instant.MIN));
    var state = before.state();
    boolean last = attempt.acknowledged() && !attempt.begin().isBefore(state.until());
    boolean there = attempt.acknowledged() && !attempt.begin().isBefore(before.deleted());
    var now = last ? written : state.or(written, state.mayBeAbsent() && !there);
    put(name, new Entry(now, before.deleted()));
  }

  private static State written(RequestRecord attempt, Optional<Content> content) {
    boolean anyEtag = !attempt.acknowledged() || attempt.etag().isEmpty();
    return new State(
        anyEtag ? Set.of() : Set.of(attempt.etag()),
        anyEtag,
        !attempt.acknowledged(),
        attempt.end(),
        content.map(Set::of).orElse(Set.of()),
        Set.of(attempt.customerKey()));
  }

  private void put(Name name, Entry entry) {
    objects.put(name, entry);
    if (objects.size() > OBJECTS_MAX) {
      forget(objects.firstEntry().getKey());
    }
  }

  private void forget(Name name) {
    var entry = objects.remove(name);
    forgotten += entry == null || entry.state().mayBeAbsent() ? 0 : 1;
  }

  /** Returns how many objects that had to be there are no longer remembered. */
  public synchronized long forgotten() {
    return forgotten;
  }

  /** Passes each object to the receiver that must be there, the oldest first. */
  public void forEach(BiConsumer<Name, State> receiver) {
    Map<Name, Entry> all;
    synchronized (this) {
      all = new LinkedHashMap<>(objects);
    }
    all.forEach(
        (name, entry) -> {
          if (!entry.state().mayBeAbsent()) {
            receiver.accept(name, entry.state());
          }
        });
  }
}
