package coffer.node.index.decision;

import coffer.kms.ring.ExternalOrigin;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.RowCodec;
import coffer.node.index.record.ErasureScope;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What commits together with the deletion of key material, whichever operation deletes it: the
 * request to erase it from all files, and for a whole key a tombstone. Pure functions.
 */
public final class KeyDeletions {
  private static final RowCodec<KeyRecord> KEYS = new RowCodec<>(KeyRecord.class);
  private static final RowCodec<Tombstone> TOMBSTONES = new RowCodec<>(Tombstone.class);

  record Tombstone(long deletedMillis) {}

  private KeyDeletions() {}

  /** The ID of the row by which a restore knows that the key was deleted on purpose. */
  public static String tombstoneId(KeyRecord key) {
    return "deleted-key/" + key.keyId();
  }

  /** The writes to the key ring, with those that they entail. */
  static List<Write> completed(IndexView view, List<Write> writes, Instant now) {
    var all = new ArrayList<>(writes);
    boolean erases = false;
    for (var write : writes) {
      var present =
          KeyTable.isKeyRow(write.id()) ? row(view, write.id()) : Optional.<KeyRing.Row>empty();
      var before = present.flatMap(row -> key(row.value()));
      if (before.isEmpty()) {
        continue;
      }
      var value = write.value();
      if (value == null) {
        var id = tombstoneId(before.get());
        all.add(
            new Write(id, version(view, id), TOMBSTONES.encode(new Tombstone(now.toEpochMilli()))));
      }
      erases |=
          value == null
              || !key(value)
                  .map(KeyDeletions::secrets)
                  .orElse(List.of())
                  .containsAll(secrets(before.get()));
    }
    if (erases) {
      all.add(ErasureScope.KEYS.request(version(view, ErasureScope.KEYS.rowId()), now));
    }
    return all;
  }

  /** Empty for a row that this release cannot read, which must not make the leader refuse it. */
  private static Optional<KeyRecord> key(byte[] row) {
    try {
      return Optional.of(KEYS.decode(row));
    } catch (IllegalStateException unknownFormat) {
      return Optional.empty();
    }
  }

  /** The IDs of the materials whose secret the record holds. */
  private static List<String> secrets(KeyRecord key) {
    var next = Optional.ofNullable(key.external()).map(ExternalOrigin::next);
    return Stream.concat(key.materials().stream(), next.stream())
        .filter(KeyMaterial::present)
        .map(KeyMaterial::id)
        .toList();
  }

  private static long version(IndexView view, String id) {
    return row(view, id).map(KeyRing.Row::version).orElse(0L);
  }

  private static Optional<KeyRing.Row> row(IndexView view, String id) {
    var key = RowKeys.keyRing(id);
    return view.get(key).map(value -> KeyRingCodec.decode(key, value));
  }
}
