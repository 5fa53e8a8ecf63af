package coffer.store.event;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RingQuota;
import coffer.kms.ring.RowCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The targets of one kind, in the key ring. Reads are local and never block. */
public final class Targets<T extends Target> {
  /** A target with the version of its row, for a conditional change. */
  public record Versioned<T>(T target, long version) {}

  /** The refusal of a queue for which its account has no memory left. */
  public static final class QuotaExceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    QuotaExceeded(String message) {
      super(message, null, false, false);
    }
  }

  private final KeyRing ring;
  private final RingQuota quota;
  private final RowCodec<T> codec;

  public Targets(KeyRing ring, Class<T> kind) {
    this.ring = ring;
    this.quota = new RingQuota(ring, QuotaExceeded::new);
    this.codec = new RowCodec<>(kind);
  }

  public Optional<Versioned<T>> find(String id) {
    return ring.read(Target.ROWS + id).map(this::decoded);
  }

  /**
   * Lists targets in the order of their ids.
   *
   * @param prefix of the ids; it includes the kind and its slash
   */
  public List<Versioned<T>> list(String prefix) {
    return ring.scan(Target.ROWS + prefix).stream().map(this::decoded).toList();
  }

  /** The ids with a prefix that follow an id, in order, each found when it is needed. */
  public Stream<String> ids(String prefix, String after) {
    return ring.contents()
        .rows(Target.ROWS)
        .startingWith(prefix)
        .after(after)
        .map(row -> row.id().substring(Target.ROWS.length()));
  }

  /** The number of targets whose ids have a prefix. Reads none of them. */
  public int count(String prefix) {
    return ring.contents().rows(Target.ROWS + prefix).count();
  }

  /**
   * Stores a target; false if its row has another version by now.
   *
   * @param version 0 for a new target
   * @throws QuotaExceeded if the target is a queue, and grows
   */
  public CompletionStage<Boolean> store(T target, long version) {
    return quota.write(
        List.of(new KeyRing.Write(Target.ROWS + target.id(), version, codec.encode(target))));
  }

  /** Deletes a target; false if its row has another version by now. Its events are dropped. */
  public CompletionStage<Boolean> delete(String id, long version) {
    return ring.write(List.of(new KeyRing.Write(Target.ROWS + id, version, null)));
  }

  private Versioned<T> decoded(KeyRing.Row row) {
    return new Versioned<>(codec.decode(row.value()), row.version());
  }
}
