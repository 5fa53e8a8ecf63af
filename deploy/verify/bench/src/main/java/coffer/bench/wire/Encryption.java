package coffer.bench.wire;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Random;

/** The server-side encryption that requests specify. */
public sealed interface Encryption {

  /** The default encryption of the bucket. */
  record BucketDefault() implements Encryption {}

  /** SSE-S3. */
  record S3() implements Encryption {}

  /**
   * SSE-KMS.
   *
   * @param keyId empty for the AWS managed key, which directory buckets do not support
   */
  record Kms(String keyId) implements Encryption {}

  /** DSSE-KMS with the AWS managed key. */
  record Dsse() implements Encryption {}

  /**
   * SSE-C, which AWS accepts over TLS only. The key is fixed, so that later runs can read the
   * objects.
   */
  record Customer(String keyBase64, String keyMd5Base64) implements Encryption {}

  /**
   * Parses {@code none}, {@code s3}, {@code kms}, {@code kms:KEY-ID-OR-ARN}, {@code dsse} or {@code
   * c}.
   *
   * @throws IllegalArgumentException for anything else
   */
  static Encryption parse(String text) {
    if (text.startsWith("kms:")) {
      return new Kms(text.substring(4));
    }
    return switch (text) {
      case "none" -> new BucketDefault();
      case "s3" -> new S3();
      case "kms" -> new Kms("");
      case "dsse" -> new Dsse();
      case "c" -> customer();
      default -> throw new IllegalArgumentException("unknown --sse " + text);
    };
  }

  /** Returns the name on the command line, without a key. */
  default String word() {
    return switch (this) {
      case BucketDefault() -> "none";
      case S3() -> "s3";
      case Kms _ -> "kms";
      case Dsse() -> "dsse";
      case Customer _ -> "c";
    };
  }

  private static Customer customer() {
    var key = new byte[32];
    new Random(32).nextBytes(key);
    try {
      var md5 = MessageDigest.getInstance("MD5").digest(key);
      var base64 = Base64.getEncoder();
      return new Customer(base64.encodeToString(key), base64.encodeToString(md5));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Returns the headers for PutObject, CreateMultipartUpload and CreateSession. */
  default Map<String, String> whenWriting() {
    return switch (this) {
      case BucketDefault() -> Map.of();
      case S3() -> Map.of("x-amz-server-side-encryption", "AES256");
      case Kms(var keyId) when keyId.isEmpty() -> Map.of("x-amz-server-side-encryption", "aws:kms");
      case Kms(var keyId) ->
          Map.of(
              "x-amz-server-side-encryption",
              "aws:kms",
              "x-amz-server-side-encryption-aws-kms-key-id",
              keyId);
      case Dsse() -> Map.of("x-amz-server-side-encryption", "aws:kms:dsse");
      case Customer _ -> whenUsing();
    };
  }

  /** Returns the headers for reads and for UploadPart. */
  default Map<String, String> whenUsing() {
    return switch (this) {
      case BucketDefault _, S3 _, Kms _, Dsse _ -> Map.of();
      case Customer(var key, var md5) ->
          Map.of(
              "x-amz-server-side-encryption-customer-algorithm",
              "AES256",
              "x-amz-server-side-encryption-customer-key",
              key,
              "x-amz-server-side-encryption-customer-key-md5",
              md5);
    };
  }
}
