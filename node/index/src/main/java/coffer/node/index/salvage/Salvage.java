package coffer.node.index.salvage;

import coffer.node.index.database.VitalRowFile;
import coffer.node.index.database.VitalRows;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowName;
import coffer.node.index.row.StoredValues;
import coffer.node.index.row.VersionRow;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Copies the intact rows of a damaged checkpoint into a new database. */
public final class Salvage implements DamagedDatabase.Visitor {
  /** Objects cannot be read without these rows, so an earlier state is better than none. */
  private static final List<String> KEY_ROWS = List.of("store-key", "key/", "key-v2/");

  private final NewRows rows;
  private final StoredValues values;
  private final Predicate<byte[]> settled;
  private final Losses losses;
  private final ScratchTable usedGroups;
  private final Set<String> bucketIds = new HashSet<>();
  private final Set<String> lostBucketIds = new TreeSet<>();

  /**
   * @param losses the number of sentences that were reported
   * @param lostBucketIds the buckets that have objects, but no row of their own any more
   */
  public record Result(long losses, Set<String> lostBucketIds) {
    public static final Result NO_LOSS = new Result(0, Set.of());
  }

  /**
   * @param settled the keys whose state {@code rows} has already, from a better source
   */
  Salvage(
      NewRows rows, StoredValues values, Predicate<byte[]> settled, Scratch scratch, Losses losses)
      throws IOException {
    this.rows = rows;
    this.values = values;
    this.settled = settled;
    this.losses = losses;
    usedGroups = scratch.table();
    rows.forEach(RowKeys.kind(RowKeys.BUCKET), (key, stored) -> addBucket(key, stored, true));
  }

  /**
   * Blocks.
   *
   * @param damaged a folder as {@link DamagedDatabase} needs it
   * @param target an empty folder
   * @param report receives a sentence for each loss
   */
  public static Result run(
      Path damaged, Path target, List<byte[]> rowKeys, Scratch scratch, Consumer<String> report)
      throws IOException {
    var values = StoredValues.under(rowKeys);
    try (var source = new DamagedDatabase(damaged);
        var rows = new NewRows(target)) {
      boolean hasCopy =
          new VitalRowFile(damaged).read(rows::apply).index() != VitalRowFile.INCOMPLETE;
      Predicate<Byte> copied = kind -> hasCopy && VitalRows.includes(kind);
      var losses =
          new Losses(report, Losses.RESTORED_KINDS.stream().filter(copied.negate()).toList());
      var result =
          new Salvage(rows, values, key -> copied.test(key[0]), scratch, losses).from(source);
      rows.flush();
      return result;
    }
  }

  Result from(DamagedDatabase source) throws IOException {
    source.read(this);
    removeIncompleteObjects();
    return new Result(losses.count(), lostBucketIds);
  }

  @Override
  public void row(byte[] key, byte[] stored, boolean doubtful) throws IOException {
    if (settled.test(key)) {
      return;
    }
    boolean kept = !doubtful || !grantsAccess(key);
    if (doubtful) {
      losses.ofRow(
          (kept ? "kept, although" : "left out, because") + " it may have been changed or deleted",
          key);
    }
    if (key[0] == RowKeys.BUCKET) {
      addBucket(key, stored, kept);
    }
    if (kept) {
      rows.put(key, stored);
    }
  }

  private void addBucket(byte[] key, byte[] stored, boolean kept) {
    var id = values.readable(key, stored).map(BucketCodec::id);
    id.ifPresent(known -> losses.addBucket(known, RowKeys.nameIn(key)));
    id.filter(_ -> kept).ifPresent(bucketIds::add);
  }

  private static boolean grantsAccess(byte[] key) {
    return key[0] == RowKeys.BUCKET
        || key[0] == RowKeys.MEMBER
        || (key[0] == RowKeys.KEY_RING
            && KEY_ROWS.stream().noneMatch(RowKeys.nameIn(key)::startsWith));
  }

  @Override
  public void lostValue(byte[] key) {
    if (!settled.test(key)) {
      losses.ofRow("left out, its row is damaged", key);
    }
  }

  @Override
  public void gap(byte[] from, byte[] to) {
    losses.ofRange(from, to);
  }

  /** Removes the objects that lack an extent, and then the extents that belong to nothing. */
  private void removeIncompleteObjects() throws IOException {
    rows.forEach(RowKeys.kind(RowKeys.OBJECT), this::keepIfComplete);
    rows.forEach(RowKeys.kind(RowKeys.VERSION), this::keepIfComplete);
    rows.forEach(
        RowKeys.kind(RowKeys.UPLOAD),
        (key, stored) -> {
          var upload = RowKeys.uploadName(key);
          var name = new String(upload.key(), StandardCharsets.UTF_8);
          use(RowName.of(key).bucketId(), RowKeys.uploadGroup(name, upload.uploadId()));
        });
    rows.forEach(
        RowKeys.kind(RowKeys.EXTENT),
        (key, stored) -> {
          if (!usedGroups.contains(Arrays.copyOf(key, key.length - Integer.BYTES))) {
            rows.delete(key);
          }
        });
  }

  private void keepIfComplete(byte[] key, byte[] stored) throws IOException {
    var value = values.readable(key, stored);
    if (value.isEmpty()) {
      rows.delete(key);
      losses.ofRow("left out, its row was changed on a disk", key);
      return;
    }
    var name = RowName.of(key).name();
    var object =
        key[0] == RowKeys.OBJECT
            ? Optional.of(ObjectRow.decode(name, value.get()))
            : VersionRow.decode(name, value.get()).object();
    if (object.isPresent()) {
      keepIfComplete(key, object.get());
    }
  }

  private void keepIfComplete(byte[] key, ObjectRow object) throws IOException {
    var bucketId = RowName.of(key).bucketId();
    var extents = RowKeys.extents(bucketId, object.group());
    // A renamed object can return under its old name, and two objects must never share extents.
    boolean shared = object.extents() > 0 && usedGroups.contains(extents);
    if (!shared && rows.forEach(extents, (extent, stored) -> {}) == object.extents()) {
      use(bucketId, object.group());
    } else {
      rows.delete(key);
      losses.ofRow(
          shared
              ? "left out, it is kept under another name or version"
              : "left out, its data is lost",
          key);
    }
  }

  private void use(String bucketId, String group) {
    usedGroups.put(RowKeys.extents(bucketId, group), 0);
    if (!bucketIds.contains(bucketId)) {
      lostBucketIds.add(bucketId);
    }
  }
}
