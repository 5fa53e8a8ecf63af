package coffer.kms.ring;

import coffer.kms.ring.KeyRecord.Rotation;
import coffer.kms.ring.KeyRing.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What follows from a row of the key ring: whose it is, where it is indexed and what it weighs. The
 * rows are described by the tables that write them. A row that cannot be read is in no index.
 *
 * @param account empty for the rows that no tenant creates
 * @param entries each a term of a {@link RowIndex} and the row's name there
 * @param bytes the memory of the row and its entries
 */
record RowFacts(String account, Set<String> entries, long bytes) {
  /** The row, its node in a tree, and the headers of its ID, key and value. */
  private static final int ROW_BYTES = 176;

  private static final int ENTRY_BYTES = 72;

  /** A row that goes with another but names no account: a key's last use, a point's alias. */
  private static final int COMPANION_BYTES = 384;

  private static final RowCodec<Fields> CODEC = new RowCodec<>(Fields.class);

  /** The fields of all kinds of records that matter here. */
  private record Fields(
      @Nullable String account,
      @Nullable String arn,
      @Nullable String keyId,
      @Nullable String path,
      @Nullable String name,
      @Nullable String retiringPrincipal,
      @Nullable String retiringServicePrincipal,
      @Nullable Rotation rotation,
      @Nullable Long deletionMillis,
      @Nullable ExternalOrigin external,
      @Nullable Grants grants,
      @Nullable List<String> groups,
      @Nullable List<String> lastIds) {
    static final Fields NONE =
        new Fields(null, null, null, null, null, null, null, null, null, null, null, null, null);

    static Fields of(Row row) {
      try {
        return Objects.requireNonNullElse(CODEC.decode(row.value()), NONE);
      } catch (IllegalStateException unreadable) {
        return NONE;
      }
    }
  }

  private record Grants(@Nullable String boundary, @Nullable List<String> attached) {}

  static RowFacts of(Row row) {
    var parts = row.id().split("/", 4);
    var second = parts.length > 1 ? parts[1] : "";
    var third = parts.length > 2 ? parts[2] : "";
    return switch (parts[0]) {
      case "key", "key-v2" -> ofKey(row, second).withCompanion();
      case "access-point" -> of(row, second, Stream.empty()).withCompanion();
      case "target" -> of(row, second.equals("queue") ? third : "", Stream.empty());
      case "alias" ->
          of(
              row,
              second,
              Stream.ofNullable(Fields.of(row).keyId())
                  .map(key -> RowIndex.ALIASES.of(second, key)));
      case "grant" -> ofGrant(row, second);
      case "iam" -> ofIam(row, second, third);
      case "iam-key" -> {
        var account = Objects.requireNonNullElse(Fields.of(row).account(), "");
        yield of(row, account, Stream.of(RowIndex.ACCESS_KEYS.of(account))).withCompanion();
      }
      case "iam-holders" ->
          of(row, accountIn(second), each(Fields.of(row).lastIds()).map(RowIndex.GIVEN_UP::of));
      case "iam-renamed" -> {
        var arn = Objects.requireNonNullElse(Fields.of(row).arn(), "");
        yield of(row, accountIn(arn), Stream.of(RowIndex.RENAMED.of(arn)));
      }
      default -> of(row, "", Stream.empty());
    };
  }

  /** Imported material has a deadline for each import, so such keys are always looked at. */
  private static RowFacts ofKey(Row row, String account) {
    var key = Fields.of(row);
    var rotation =
        Stream.ofNullable(key.rotation()).filter(Rotation::enabled).map(Rotation::nextMillis);
    var earliest =
        key.external() != null
            ? Optional.of(0L)
            : Stream.concat(rotation, Stream.ofNullable(key.deletionMillis())).min(Long::compare);
    var deadline = earliest.stream().map(millis -> RowIndex.DEADLINES.of() + RowIndex.time(millis));
    var deletion = Stream.ofNullable(key.deletionMillis()).map(_ -> RowIndex.DELETIONS.of());
    return of(row, account, Stream.concat(deadline, deletion));
  }

  private static RowFacts ofGrant(Row row, String account) {
    var grant = Fields.of(row);
    var retiring =
        Stream.concat(
            Stream.ofNullable(grant.retiringPrincipal()),
            Stream.ofNullable(grant.retiringServicePrincipal()));
    return of(row, account, retiring.map(RowIndex.RETIRABLE::of));
  }

  private static RowFacts ofIam(Row row, String account, String kind) {
    var fields = Fields.of(row);
    if (kind.equals("policy")) {
      var arn = "arn:aws:iam::" + account + ":policy" + fields.path() + fields.name();
      return weighed(
          row, account, Set.of(RowIndex.POLICIES.of(account) + arn.toLowerCase(Locale.ROOT)));
    }
    var terms = new HashSet<String>();
    each(fields.groups())
        .forEach(group -> terms.add(RowIndex.MEMBERS.of(account, group.toLowerCase(Locale.ROOT))));
    var grants = fields.grants();
    if (grants != null) {
      each(grants.attached()).forEach(arn -> use(RowIndex.ATTACHED, account, arn, terms));
      Stream.ofNullable(grants.boundary())
          .forEach(arn -> use(RowIndex.BOUNDED, account, arn, terms));
    }
    return of(row, account, terms.stream());
  }

  private static void use(RowIndex way, String account, String policyArn, Set<String> terms) {
    terms.add(way.of(account, policyArn));
    terms.add(RowIndex.USING.of(account, policyArn));
  }

  private static Stream<String> each(@Nullable List<String> values) {
    return values == null ? Stream.empty() : values.stream().filter(Objects::nonNull);
  }

  private static String accountIn(String arn) {
    var parts = arn.split(":", 6);
    return parts.length == 6 ? parts[4] : "";
  }

  private static RowFacts of(Row row, String account, Stream<String> terms) {
    return weighed(row, account, Set.copyOf(terms.map(term -> term + row.id()).toList()));
  }

  private static RowFacts weighed(Row row, String account, Set<String> entries) {
    long indexed = entries.stream().mapToLong(entry -> ENTRY_BYTES + entry.length()).sum();
    return new RowFacts(
        account, entries, ROW_BYTES + 2L * row.id().length() + row.value().length + indexed);
  }

  private RowFacts withCompanion() {
    return new RowFacts(account, entries, bytes + COMPANION_BYTES);
  }
}
