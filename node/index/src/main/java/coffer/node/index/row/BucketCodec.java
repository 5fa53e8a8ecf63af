package coffer.node.index.row;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.bucket.Versioning;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The codec of bucket rows: id (16 bytes), kind (1 byte: 0 directory, 1 general purpose), account,
 * region, optional zone, optional location type, created, encryption (algorithm, optional key as
 * put, bucket key flag, optional pinned key ARN), optional policy, optional lifecycle, version;
 * then, if there is any of these, versioning (1 byte: 0 never, 1 enabled, 2 suspended), tags,
 * public access block (1 byte: 0 never set, else 16 plus a bit for each setting in order) and
 * optional CORS; then, if there are any, the other configurations by subresource. The name is in
 * the row's key.
 */
public final class BucketCodec {
  private static final int VERSION = 1;

  /** Set besides the bits of the settings, to tell "all off" from "never set". */
  private static final int BLOCK = 16;

  private static final BucketKind[] KINDS = {BucketKind.DIRECTORY, BucketKind.GENERAL_PURPOSE};

  private BucketCodec() {}

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(Bucket bucket) {
    var writer = new RowWriter(VERSION, 256);
    writer.id(bucket.id()).octet(SharedCodecs.code(KINDS, bucket.kind()));
    writer.string(bucket.account()).string(bucket.region());
    writer.optional(bucket.zone(), writer::string);
    writer.optional(bucket.locationType(), writer::string);
    writer.instant(bucket.created());
    var encryption = bucket.encryption();
    SharedCodecs.sse(writer, encryption.algorithm());
    writer.optional(encryption.kmsMasterKeyId(), writer::string);
    writer.flag(encryption.bucketKeyEnabled());
    writer.optional(encryption.pinnedKeyArn(), writer::string);
    writer.optional(bucket.policy(), writer::string);
    writer.optional(bucket.lifecycle(), writer::string);
    writer.number(bucket.version());
    if (hasMore(bucket.configuration())) {
      writer.octet(bucket.versioning().map(BucketCodec::code).orElse(0)).strings(bucket.tags());
      writer.octet(bucket.publicAccessBlock().map(BucketCodec::code).orElse(0));
      writer.optional(bucket.cors(), writer::string);
      if (!bucket.configuration().documents().isEmpty()) {
        writer.strings(bucket.configuration().documents());
      }
    }
    return writer.toBytes();
  }

  /** Reads only the owner, and none of the configuration. */
  public static String account(byte[] row) {
    var reader = new RowReader(row, VERSION);
    reader.id();
    reader.oneOf(KINDS);
    return reader.string();
  }

  /** Fails with {@link CorruptRowException}. */
  public static Bucket decode(String name, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var id = reader.id();
    var kind = reader.oneOf(KINDS);
    var account = reader.string();
    var region = reader.string();
    var zone = reader.optional(reader::string);
    var locationType = reader.optional(reader::string);
    var created = reader.instant();
    var encryption =
        new BucketEncryption(
            SharedCodecs.sse(reader),
            reader.optional(reader::string),
            reader.flag(),
            reader.optional(reader::string));
    var policy = reader.optional(reader::string);
    var lifecycle = reader.optional(reader::string);
    var version = reader.number();
    var more = reader.hasMore();
    var versioning = more ? versioning(reader.octet()) : Optional.<Versioning>empty();
    var tags = more ? reader.strings() : Map.<String, String>of();
    var block = more ? publicAccessBlock(reader.octet()) : Optional.<PublicAccessBlock>empty();
    var cors = more ? reader.optional(reader::string) : Optional.<String>empty();
    var last = reader.hasMore();
    var documents = last ? reader.strings() : Map.<String, String>of();
    var configuration =
        new BucketConfiguration(
            encryption, policy, lifecycle, versioning, tags, block, cors, documents);
    if (more != hasMore(configuration) || last == documents.isEmpty()) {
      throw new CorruptRowException("optional fields without any value");
    }
    reader.end();
    return new Bucket(
        name, kind, id, account, region, zone, locationType, created, configuration, version);
  }

  private static boolean hasMore(BucketConfiguration configuration) {
    return configuration.versioning().isPresent()
        || !configuration.tags().isEmpty()
        || configuration.publicAccessBlock().isPresent()
        || configuration.cors().isPresent()
        || !configuration.documents().isEmpty();
  }

  private static int code(PublicAccessBlock block) {
    return BLOCK
        | (block.blockPublicAcls() ? 1 : 0)
        | (block.ignorePublicAcls() ? 2 : 0)
        | (block.blockPublicPolicy() ? 4 : 0)
        | (block.restrictPublicBuckets() ? 8 : 0);
  }

  private static Optional<PublicAccessBlock> publicAccessBlock(int code) {
    if (code == 0) {
      return Optional.empty();
    }
    if ((code & ~15) != BLOCK) {
      throw new CorruptRowException("unknown code");
    }
    return Optional.of(
        new PublicAccessBlock((code & 1) != 0, (code & 2) != 0, (code & 4) != 0, (code & 8) != 0));
  }

  private static int code(Versioning versioning) {
    return switch (versioning) {
      case ENABLED -> 1;
      case SUSPENDED -> 2;
    };
  }

  private static Optional<Versioning> versioning(int code) {
    return switch (code) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(Versioning.ENABLED);
      case 2 -> Optional.of(Versioning.SUSPENDED);
      default -> throw new CorruptRowException("unknown code");
    };
  }

  /**
   * Tells the rows of one name apart: the low half of the version, and the CRC32C of the row, since
   * a restore can bring a version about twice.
   */
  public static long fingerprint(byte[] row) {
    var reader = new RowReader(row, VERSION);
    reader.id();
    reader.oneOf(KINDS);
    reader.skipBytes().skipBytes();
    reader.optional(reader::skipBytes);
    reader.optional(reader::skipBytes);
    reader.instant();
    SharedCodecs.sse(reader);
    reader.optional(reader::skipBytes);
    reader.flag();
    for (int text = 0; text < 3; text++) {
      reader.optional(reader::skipBytes);
    }
    var sum = new CRC32C();
    sum.update(row);
    return (reader.number() << Integer.SIZE) | sum.getValue();
  }

  /** Decodes only the bucket's id. */
  public static String id(byte[] row) {
    return new RowReader(row, VERSION).id();
  }
}
