package coffer.rig.check;

import coffer.rig.history.Condition;
import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The operations of a history, grouped by key.
 *
 * <p>A copy counts as a read of its source and a write of its destination, a rename as a delete of
 * its source and a write; each may take effect at any moment of the call. Their atomicity is not
 * checked. A page of a listing counts as a read of each key that it could contain.
 *
 * <p>SDK attempts without a response may take effect late, even after a later attempt of the same
 * call succeeded: each becomes an optional operation. Renames carry a token and an upload is
 * completed only once, so that theirs cannot. A refusal after such an attempt proves nothing, since
 * the attempt itself may have caused the condition to fail.
 */
public final class KeyHistories {
  private static final String DIRECTORY_BUCKET = "--x-s3";
  private static final int LOST_ATTEMPTS_MAX = 3;

  private final Map<Subject, List<KeyOperation>> keys = new LinkedHashMap<>();
  private final Map<String, List<Subject>> groups = new HashMap<>();

  private KeyHistories() {}

  /** Groups the operations by key, in the order in which the keys first occur. */
  public static Map<Subject, List<KeyOperation>> of(List<Operation> operations) {
    var histories = new KeyHistories();
    operations.forEach(histories::declare);
    operations.forEach(histories::add);
    return histories.keys;
  }

  private void declare(Operation operation) {
    if (operation.kind() != OperationKind.LIST) {
      declare(operation.subject());
      operation.source().ifPresent(this::declare);
    }
  }

  private void declare(Subject subject) {
    if (keys.putIfAbsent(subject, new ArrayList<>()) == null) {
      groups.computeIfAbsent(group(subject), any -> new ArrayList<>()).add(subject);
    }
  }

  /** Returns the bucket and the prefix up to the last slash. */
  private static String group(Subject subject) {
    return subject.bucket() + "/" + subject.key().substring(0, subject.key().lastIndexOf('/') + 1);
  }

  private void add(Operation operation) {
    switch (operation.kind()) {
      case GET, HEAD -> read(operation);
      case LIST -> list(operation);
      case PUT, DELETE, MULTIPART -> write(operation);
      case COPY, RENAME -> move(operation);
    }
  }

  private void read(Operation operation) {
    switch (operation.outcome()) {
      case Outcome.Found(var value, var etag) ->
          completed(operation, operation.subject(), is(value, etag), Effect.KEEP);
      case Outcome.Absent() ->
          completed(operation, operation.subject(), Precondition.ABSENT, Effect.KEEP);
      case Outcome.Written _,
          Outcome.ConditionFailed _,
          Outcome.Listed _,
          Outcome.Wrong _,
          Outcome.Refused _,
          Outcome.Unknown _ -> {}
    }
  }

  private void write(Operation operation) {
    var key = operation.subject();
    var guard =
        switch (operation.condition()) {
          case Condition.None() -> Precondition.ANY;
          case Condition.IfAbsent() -> Precondition.ABSENT;
          case Condition.IfMatch(var value, var etag) -> is(value, etag);
        };
    var lost = operation.kind() == OperationKind.MULTIPART ? 0 : operation.lostAttempts();
    switch (operation.outcome()) {
      case Outcome.Written(var etag) -> {
        completed(operation, key, guard, change(operation, etag));
        pending(operation, key, guard, change(operation, Optional.empty()), lost);
      }
      case Outcome.Absent() -> refused(operation, key, guard, Precondition.ABSENT);
      case Outcome.ConditionFailed() -> refused(operation, key, guard, failed(operation));
      case Outcome.Refused _ -> {
        if (operation.lostAttempts() > 0) {
          pending(operation, key, guard, change(operation, Optional.empty()), Math.max(1, lost));
        }
      }
      case Outcome.Unknown _ ->
          pending(
              operation, key, guard, change(operation, Optional.empty()), Math.max(1, lost + 1));
      case Outcome.Found _, Outcome.Listed _, Outcome.Wrong _ -> {}
    }
  }

  /**
   * Adds a refused write: it is a read of the current state, unless an earlier attempt may have
   * taken effect.
   */
  private void refused(Operation operation, Subject key, Precondition guard, Precondition seen) {
    if (operation.lostAttempts() == 0) {
      completed(operation, key, seen, Effect.KEEP);
    } else {
      pending(operation, key, guard, change(operation, Optional.empty()), operation.lostAttempts());
    }
  }

  private static Precondition failed(Operation operation) {
    return switch (operation.condition()) {
      case Condition.None() -> Precondition.ANY;
      case Condition.IfAbsent() -> Precondition.PRESENT;
      case Condition.IfMatch(_, var etag) -> new Precondition.IsNot(etag);
    };
  }

  private static Effect change(Operation operation, Optional<String> etag) {
    return operation.kind() == OperationKind.DELETE
        ? Effect.REMOVE
        : new Effect.Put(new Version(operation.written(), etag));
  }

  private void move(Operation operation) {
    var match = operation.condition().match().orElseThrow();
    var from = operation.source().orElseThrow();
    var to = operation.subject();
    var found = is(match.value(), match.etag());
    boolean rename = operation.kind() == OperationKind.RENAME;
    var taken = rename ? Effect.REMOVE : Effect.KEEP;
    var unsure = new Effect.Put(new Version(match.value(), Optional.empty()));
    switch (operation.outcome()) {
      case Outcome.Written(var etag) -> {
        completed(operation, from, found, taken);
        completed(
            operation, to, Precondition.ANY, new Effect.Put(new Version(match.value(), etag)));
        if (!rename) {
          pending(operation, to, Precondition.ANY, unsure, operation.lostAttempts());
        }
      }
      case Outcome.Absent _, Outcome.ConditionFailed _, Outcome.Refused _
          when operation.lostAttempts() > 0 -> {
        pending(operation, from, found, taken, 1);
        pending(operation, to, Precondition.ANY, unsure, rename ? 1 : operation.lostAttempts());
      }
      case Outcome.Absent() -> completed(operation, from, Precondition.ABSENT, Effect.KEEP);
      case Outcome.ConditionFailed() ->
          completed(operation, from, new Precondition.IsNot(match.etag()), Effect.KEEP);
      case Outcome.Unknown _ -> {
        pending(operation, from, found, taken, 1);
        pending(operation, to, Precondition.ANY, unsure, rename ? 1 : operation.lostAttempts() + 1);
      }
      case Outcome.Refused _, Outcome.Found _, Outcome.Listed _, Outcome.Wrong _ -> {}
    }
  }

  private void list(Operation operation) {
    if (!(operation.outcome() instanceof Outcome.Listed(var pages)) || pages.isEmpty()) {
      return;
    }
    var bucket = operation.subject().bucket();
    Map<String, Boolean> shown = new HashMap<>();
    for (var page : pages) {
      for (var entry : page.entries()) {
        shown.put(entry.key(), true);
        var guard = new Precondition.Is(OptionalLong.empty(), Optional.of(entry.etag()));
        var key = new Subject(bucket, entry.key());
        if (keys.containsKey(key)) {
          add(
              key,
              KeyOperation.completed(
                  operation.id(), page.invoked(), page.returned(), guard, Effect.KEEP));
        }
      }
    }
    if (pages.getLast().truncated()) {
      return;
    }
    for (var key : groups.getOrDefault(operation.subject().toString(), List.of())) {
      if (!shown.containsKey(key.key())) {
        var page = isOrdered(bucket) ? pageOf(pages, key.key()) : whole(pages);
        add(
            key,
            KeyOperation.completed(
                operation.id(), page.invoked(), page.returned(), Precondition.ABSENT, Effect.KEEP));
      }
    }
  }

  /** Whether listings are ordered; those of directory buckets are not. */
  static boolean isOrdered(String bucket) {
    return !bucket.endsWith(DIRECTORY_BUCKET);
  }

  private static Outcome.Page pageOf(List<Outcome.Page> pages, String key) {
    for (var page : pages) {
      if (!page.truncated()
          || (!page.entries().isEmpty() && page.entries().getLast().key().compareTo(key) >= 0)) {
        return page;
      }
    }
    return whole(pages);
  }

  private static Outcome.Page whole(List<Outcome.Page> pages) {
    return new Outcome.Page(
        pages.getFirst().invoked(), pages.getLast().returned(), List.of(), false);
  }

  private static Precondition is(long value, String etag) {
    return new Precondition.Is(OptionalLong.of(value), Optional.of(etag));
  }

  private void completed(Operation operation, Subject key, Precondition guard, Effect change) {
    add(
        key,
        KeyOperation.completed(
            operation.id(), operation.invoked(), operation.returned(), guard, change));
  }

  private void pending(
      Operation operation, Subject key, Precondition guard, Effect change, int count) {
    for (int i = 0; i < Math.min(count, LOST_ATTEMPTS_MAX); i++) {
      add(key, KeyOperation.pending(operation.id(), operation.invoked(), guard, change));
    }
  }

  private void add(Subject key, KeyOperation operation) {
    keys.computeIfAbsent(key, any -> new ArrayList<>()).add(operation);
  }
}
