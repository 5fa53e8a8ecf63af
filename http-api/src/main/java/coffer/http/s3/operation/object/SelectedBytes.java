package coffer.http.s3.operation.object;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.ByteRange;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.NumberParameters;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Objects.Described;
import coffer.store.object.Requester;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The bytes that a GetObject or HeadObject selects.
 *
 * @param status 200, or 206 for a part of the object
 * @param partsCount the number of parts, for requests with a part number
 * @param checksum the checksum of these bytes, if it is known and wanted
 */
record SelectedBytes(
    int status, long from, long length, OptionalInt partsCount, Optional<Checksum> checksum) {
  /**
   * Determines the selected bytes. Fails with InvalidRange, InvalidPartNumber, InvalidRequest or
   * InvalidArgument.
   *
   * @param summedFor who wants their checksum, if anybody
   */
  static CompletionStage<SelectedBytes> of(
      Headers headers, Query query, Described object, Optional<Requester> summedFor) {
    var info = object.info();
    var part = query.first("partNumber");
    if (part.isPresent()) {
      if (headers.has("range")) {
        throw new S3Exception(
            S3Error.InvalidRequest,
            "Cannot specify both Range header and partNumber query parameter");
      }
      return ofPart(NumberParameters.partNumber(part.get()), object, summedFor);
    }
    return headers
        .first("range")
        .filter(_ -> isCurrent(headers, info))
        .flatMap(text -> ByteRange.parse(text, info.size()))
        .map(bytes -> ofRange(206, bytes.from(), bytes.length(), object, summedFor))
        .orElseGet(() -> ofRange(200, 0, info.size(), object, summedFor));
  }

  /**
   * Selects bytes by their position. They have a checksum if they are all of the object, or exactly
   * one part.
   */
  private static CompletionStage<SelectedBytes> ofRange(
      int status, long from, long length, Described object, Optional<Requester> summedFor) {
    var checksum = none();
    if (summedFor.isPresent() && length == object.info().size()) {
      checksum = object.openChecksum(summedFor.get());
    } else if (summedFor.isPresent() && showsChecksumsOfParts(object)) {
      checksum =
          object
              .partAt(from)
              .thenCompose(
                  part ->
                      part.from() == from && part.info().size() == length
                          ? checksumOf(part.info(), object, summedFor.get())
                          : none());
    }
    return checksum.thenApply(
        found -> new SelectedBytes(status, from, length, OptionalInt.empty(), found));
  }

  /** Whether {@code If-Range} permits a range response. */
  private static boolean isCurrent(Headers headers, ObjectInfo info) {
    var validator = headers.first("if-range");
    if (validator.isEmpty()) {
      return true;
    }
    return EntityTags.bare(validator.get()).equals(info.etag())
        || HttpDates.parse(validator.get())
            .filter(HttpDates.seconds(info.lastModified())::equals)
            .isPresent();
  }

  private static CompletionStage<SelectedBytes> ofPart(
      int number, Described object, Optional<Requester> summedFor) {
    int count = object.partCount();
    if (number > Math.max(count, 1)) {
      throw new S3Exception(
          S3Error.InvalidPartNumber,
          S3Error.InvalidPartNumber.message(),
          Map.of(
              "PartNumberRequested",
              Integer.toString(number),
              "ActualPartCount",
              Integer.toString(Math.max(count, 1))));
    }
    if (count == 0) {
      long size = object.info().size();
      return ofRange(size == 0 ? 200 : 206, 0, size, object, summedFor);
    }
    return object
        .part(number - 1)
        .thenCompose(
            part -> {
              long size = part.info().size();
              var checksum =
                  summedFor.isPresent() && showsChecksumsOfParts(object)
                      ? checksumOf(part.info(), object, summedFor.get())
                      : none();
              return checksum.thenApply(
                  found ->
                      new SelectedBytes(
                          size == 0 ? 200 : 206, part.from(), size, OptionalInt.of(count), found));
            });
  }

  /** If the object's checksum covers the full object, S3 returns none for one of several parts. */
  private static boolean showsChecksumsOfParts(Described object) {
    return object.partCount() > 0
        && object
            .info()
            .checksum()
            .filter(whole -> whole.type() == Checksum.Type.COMPOSITE || object.partCount() == 1)
            .isPresent();
  }

  /** It has the type of the object's checksum. */
  private static CompletionStage<Optional<Checksum>> checksumOf(
      PartInfo part, Described object, Requester requester) {
    var type = object.info().checksum().orElseThrow().type();
    var opened =
        part.checksum().filter(Checksum::isSealed).isPresent()
            ? object
                .openParts(part.number() - 1, 1, requester)
                .thenApply(parts -> parts.getFirst().checksum())
            : CompletableFuture.completedFuture(part.checksum());
    return opened.thenApply(
        found -> found.map(own -> new Checksum(own.algorithm(), type, own.value())));
  }

  private static CompletionStage<Optional<Checksum>> none() {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  Optional<String> contentRange(long size) {
    return status == 206
        ? Optional.of(new ByteRange(from, length).contentRange(size))
        : Optional.empty();
  }
}
