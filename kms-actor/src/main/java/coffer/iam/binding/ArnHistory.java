package coffer.iam.binding;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.record.Identity;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.RowIndex;
import coffer.policy.BoundArn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The earlier holders of ARNs, and the earlier ARNs of users. Rows of the key ring, written
 * together with the deletion or renaming. They are apart from the identity's row, from which an
 * earlier release would drop what it does not know:
 *
 * <pre>
 * iam-holders/ARN   {@link Holders}
 * iam-renamed/ID    {@link Renamed}
 * </pre>
 */
public final class ArnHistory {
  /** How many of the holders of one ARN can still be named by their IDs. */
  static final int HOLDERS_KEPT = 100;

  /** How often a user can be renamed: each request compares all its names with the policy's. */
  static final int RENAMES_MAX = 100;

  private static final String HOLDERS = "iam-holders/";
  private static final String RENAMED = "iam-renamed/";
  private static final RowCodec<Holders> HOLDERS_CODEC = new RowCodec<>(Holders.class);
  private static final RowCodec<Renamed> RENAMED_CODEC = new RowCodec<>(Renamed.class);

  /**
   * The identities that have given up an ARN.
   *
   * @param count how many, which is the ARN's present generation
   * @param lastIds the IDs of the last of them, oldest first
   */
  record Holders(int count, List<String> lastIds) {
    static final Holders NONE = new Holders(0, List.of());

    Holders and(String id) {
      var ids = new ArrayList<>(lastIds);
      ids.add(id);
      return new Holders(
          count + 1, ids.subList(Math.max(0, ids.size() - HOLDERS_KEPT), ids.size()));
    }

    private int firstKept() {
      return count - lastIds.size();
    }

    /** Empty for the present generation, and for those that are no longer kept. */
    Optional<String> idOf(int generation) {
      return generation >= firstKept() && generation < count
          ? Optional.of(lastIds.get(generation - firstKept()))
          : Optional.empty();
    }

    Optional<Integer> generationOf(String id) {
      int at = lastIds.indexOf(id);
      return at < 0 ? Optional.empty() : Optional.of(firstKept() + at);
    }
  }

  /**
   * A user that has been renamed and still exists.
   *
   * @param arn its present ARN
   * @param formerNames those it had, as {@link BoundArn#name}
   */
  record Renamed(String arn, List<String> formerNames) {}

  private final KeyRing ring;

  public ArnHistory(KeyRing ring) {
    this.ring = ring;
  }

  Holders holders(String arn) {
    return holders(ring.read(HOLDERS + arn));
  }

  private static Holders holders(Optional<Row> row) {
    return row.map(found -> HOLDERS_CODEC.decode(found.value())).orElse(Holders.NONE);
  }

  Optional<Renamed> renamed(String id) {
    return ring.read(RENAMED + id).map(row -> RENAMED_CODEC.decode(row.value()));
  }

  /** The ID of the user that was renamed to the ARN. */
  Optional<String> renamedTo(String arn) {
    return ring.contents()
        .indexed(RowIndex.RENAMED.of(arn))
        .after("")
        .map(row -> row.id().substring(RENAMED.length()))
        .findFirst();
  }

  /** An ARN that each of the identities has given up, by ID. */
  Map<String, BoundArn> givenUpBy(Set<String> ids) {
    var found = new HashMap<String, BoundArn>();
    for (var id : ids) {
      var rows = ring.contents().indexed(RowIndex.GIVEN_UP.of(id));
      for (var row : rows.startingWith(HOLDERS + "arn:aws:iam:").all()) {
        var generation = HOLDERS_CODEC.decode(row.value()).generationOf(id).orElseThrow();
        found.put(id, new BoundArn(row.id().substring(HOLDERS.length()), generation));
      }
    }
    return found;
  }

  /** The writes that go with the deletion of a user or role. */
  public List<Write> deletion(Identity identity) {
    var writes = new ArrayList<Write>();
    writes.add(givingUp(identity.arn(), identity.id()));
    if (identity.kind() == Identity.Kind.ROLE) {
      writes.add(givingUp(HeldArn.ofSessions(identity.arn()), identity.id()));
    }
    ring.read(RENAMED + identity.id())
        .ifPresent(row -> writes.add(new Write(row.id(), row.version(), null)));
    return writes;
  }

  /**
   * The writes that go with the change of a user's name or path.
   *
   * @throws IamException LimitExceeded
   */
  public List<Write> renaming(Identity was, Identity now) {
    if (was.arn().equals(now.arn())) {
      return List.of();
    }
    var row = ring.read(RENAMED + was.id());
    var names = new ArrayList<String>();
    row.ifPresent(found -> names.addAll(RENAMED_CODEC.decode(found.value()).formerNames()));
    if (names.size() >= RENAMES_MAX) {
      throw new IamException(
          Code.LimitExceeded, "A user cannot be renamed more than " + RENAMES_MAX + " times.");
    }
    names.add(new BoundArn(was.arn(), holders(was.arn()).count()).name());
    var renamed = RENAMED_CODEC.encode(new Renamed(now.arn(), names));
    return List.of(
        givingUp(was.arn(), was.id()), new Write(RENAMED + was.id(), version(row), renamed));
  }

  private Write givingUp(String arn, String id) {
    var row = ring.read(HOLDERS + arn);
    return new Write(HOLDERS + arn, version(row), HOLDERS_CODEC.encode(holders(row).and(id)));
  }

  private static long version(Optional<Row> row) {
    return row.map(Row::version).orElse(0L);
  }
}
