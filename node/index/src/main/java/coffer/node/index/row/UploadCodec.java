package coffer.node.index.row;

import coffer.node.index.record.UploadRecord;
import coffer.store.checksum.Checksum;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;

/**
 * The codec of upload rows: initiated, headers, encryption, ETag rule (1 byte: 0 opaque, 1 MD5),
 * optional checksum algorithm, optional checksum type, initiator, sealed key. Key and upload id are
 * in the row's key.
 */
public final class UploadCodec {
  private static final int VERSION = 1;
  private static final Objects.EtagRule[] RULES = {Objects.EtagRule.OPAQUE, Objects.EtagRule.MD5};

  private UploadCodec() {}

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(UploadRecord record) {
    var upload = record.upload();
    var writer = new RowWriter(VERSION, 512);
    writer.instant(upload.initiated());
    var algorithm = upload.checksumAlgorithm();
    var type = upload.checksumType();
    writer.strings(NamedChecksums.withAlgorithm(upload.headers(), algorithm, type));
    SharedCodecs.encryption(writer, upload.encryption());
    writer.octet(SharedCodecs.code(RULES, upload.etagRule()));
    writer.optional(
        algorithm.filter(SharedCodecs::hasCode),
        coded -> SharedCodecs.checksumAlgorithm(writer, coded));
    writer.optional(
        type.filter(known -> algorithm.filter(SharedCodecs::hasCode).isPresent()),
        coded -> SharedCodecs.checksumType(writer, coded));
    writer.string(upload.initiator());
    SharedCodecs.sealedKey(writer, record.sealedKey());
    return writer.toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static UploadRecord decode(String key, String uploadId, byte[] row) {
    var reader = new RowReader(row, VERSION);
    var initiated = reader.instant();
    var headers = reader.strings();
    var named = NamedChecksums.take(headers);
    var upload =
        new Uploads.Upload(
            key,
            uploadId,
            initiated,
            headers,
            SharedCodecs.encryption(reader),
            reader.oneOf(RULES),
            reader
                .optional(() -> SharedCodecs.checksumAlgorithm(reader))
                .or(() -> named.map(Checksum::algorithm)),
            reader
                .optional(() -> SharedCodecs.checksumType(reader))
                .or(() -> named.map(Checksum::type)),
            reader.string());
    var sealedKey = SharedCodecs.sealedKey(reader);
    reader.end();
    return new UploadRecord(upload, sealedKey);
  }
}
