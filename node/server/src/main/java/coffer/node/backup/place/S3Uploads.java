package coffer.node.backup.place;

import coffer.node.backup.place.BackupPlace.Content;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.checksum.Hashes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchUploadException;

/**
 * The writing of objects to a bucket, with one part in memory. Each request has a checksum in a
 * header, without which a bucket with Object Lock refuses it: {@code Content-MD5}, which all stores
 * know, or CRC32 for a directory bucket, which takes no MD5.
 */
record S3Uploads(S3Client client, String bucket) {
  static final int PART_BYTES = 8 << 20;
  private static final int PARTS_MAX = 10_000;

  /**
   * @throws SdkException when the store refuses or does not answer
   */
  void write(String key, Content content) throws IOException {
    if (content.length() > PART_BYTES) {
      writeParts(key, content);
    } else {
      var bytes = read(content, 0, (int) content.length());
      client.putObject(
          put -> put.bucket(bucket).key(key).contentMD5(md5(bytes)).checksumCRC32(crc32(bytes)),
          body(bytes));
    }
  }

  private void writeParts(String key, Content content) throws IOException {
    var algorithm = isDirectory() ? ChecksumAlgorithm.CRC32 : null;
    var upload =
        client
            .createMultipartUpload(
                begin -> begin.bucket(bucket).key(key).checksumAlgorithm(algorithm))
            .uploadId();
    try {
      long each = Math.max(PART_BYTES, Math.ceilDiv(content.length(), PARTS_MAX));
      var parts = new ArrayList<CompletedPart>();
      for (long at = 0; at < content.length(); at += each) {
        var bytes = read(content, at, (int) Math.min(each, content.length() - at));
        parts.add(writePart(key, upload, parts.size() + 1, bytes));
      }
      complete(key, upload, parts, content.length());
    } catch (IOException | RuntimeException failed) {
      try {
        client.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload));
      } catch (SdkException left) {
        failed.addSuppressed(left);
      }
      throw failed;
    }
  }

  private CompletedPart writePart(String key, String upload, int number, byte[] bytes) {
    var crc32 = crc32(bytes);
    var stored =
        client.uploadPart(
            part ->
                part.bucket(bucket)
                    .key(key)
                    .uploadId(upload)
                    .partNumber(number)
                    .contentMD5(md5(bytes))
                    .checksumCRC32(crc32),
            body(bytes));
    return CompletedPart.builder()
        .partNumber(number)
        .eTag(stored.eTag())
        .checksumCRC32(crc32)
        .build();
  }

  private void complete(String key, String upload, List<CompletedPart> parts, long length) {
    try {
      client.completeMultipartUpload(
          end ->
              end.bucket(bucket)
                  .key(key)
                  .uploadId(upload)
                  .multipartUpload(all -> all.parts(parts)));
    } catch (NoSuchUploadException ended) {
      // An answer may be lost, and the repeated request refused, although the object is there.
      if (client.headObject(head -> head.bucket(bucket).key(key)).contentLength() != length) {
        throw ended;
      }
    }
  }

  /** Reads as much as is asked for, which a content may give in slices. */
  private static byte[] read(Content content, long offset, int length) throws IOException {
    var bytes = new byte[length];
    for (int at = 0; at < length; ) {
      var slice = content.read(offset + at, Math.min(length - at, 1 << 20));
      System.arraycopy(slice, 0, bytes, at, slice.length);
      at += slice.length;
    }
    return bytes;
  }

  /** Not {@code fromBytes}, which copies them. */
  private static RequestBody body(byte[] bytes) {
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(bytes), bytes.length, "application/octet-stream");
  }

  private boolean isDirectory() {
    return BucketNames.kindOf(bucket) == BucketKind.DIRECTORY;
  }

  private @Nullable String md5(byte[] bytes) {
    return isDirectory() ? null : base64(Hashes.md5().digest(bytes));
  }

  private @Nullable String crc32(byte[] bytes) {
    if (!isDirectory()) {
      return null;
    }
    var crc = new CRC32();
    crc.update(bytes);
    return base64(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
