package coffer.node.object.filesystem;

import coffer.node.object.filesystem.UploadFolder.StoredPart;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.object.PartChecksums;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.object.Uploads.Part;
import coffer.store.object.WholeChecksum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parts that CompleteMultipartUpload lists, after all checks. */
record JoinedParts(Complete complete, List<Part> parts, List<PartChecksums> checksums) {
  private static final long PART_BYTES_MIN = 5L << 20;
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

  /** Fails with the errors of CompleteMultipartUpload. */
  static JoinedParts of(Complete complete, List<StoredPart> stored) {
    if (complete.parts().isEmpty()) {
      throw new StoreException(Failure.MALFORMED_DOCUMENT);
    }
    var byNumber =
        stored.stream()
            .collect(Collectors.toMap(each -> each.part().number(), Function.identity()));
    var parts = new ArrayList<Part>();
    var checksums = new ArrayList<PartChecksums>();
    int before = 0;
    for (var listed : complete.parts()) {
      if (listed.number() <= before) {
        throw new StoreException(Failure.INVALID_PART_ORDER);
      }
      before = listed.number();
      var found =
          Optional.ofNullable(byNumber.get(listed.number()))
              .filter(part -> matches(listed, part, complete.upload().checksumAlgorithm()))
              .orElseThrow(() -> missing(listed));
      parts.add(found.part());
      checksums.add(found.checksums());
    }
    var joined = new JoinedParts(complete, parts, checksums);
    joined.requireSizes();
    return joined;
  }

  private static boolean matches(
      ListedPart listed, StoredPart stored, Optional<ChecksumAlgorithm> ofUpload) {
    return listed.bareEtag().equals(stored.part().etag())
        && listed.checksum().stream().allMatch(sent -> stored.checksums().match(sent, ofUpload));
  }

  /** Compares a completion with a file that an earlier release has joined, whose parts are gone. */
  static boolean lists(Complete complete, String etag, Optional<Checksum> checksum) {
    var etags = complete.parts().stream().map(ListedPart::bareEtag).toList();
    if (!etags.stream().allMatch(MD5.asMatchPredicate()) || !etagOf(etags).equals(etag)) {
      return false;
    }
    var unknown =
        Collections.nCopies(etags.size(), new PartChecksums(0, Optional.empty(), List.of()));
    complete
        .checksum()
        .ifPresent(given -> WholeChecksum.require(given, Optional.empty(), checksum, unknown));
    return true;
  }

  private static StoreException missing(ListedPart listed) {
    return new StoreException(
        Failure.INVALID_PART,
        Failure.INVALID_PART.message(),
        Map.of("PartNumber", String.valueOf(listed.number())));
  }

  private void requireSizes() {
    long size = 0;
    for (var part : parts) {
      size += part.size();
      if (part != parts.getLast() && part.size() < PART_BYTES_MIN) {
        throw new StoreException(
            Failure.PART_TOO_SMALL,
            Failure.PART_TOO_SMALL.message(),
            Map.of("PartNumber", String.valueOf(part.number())));
      }
    }
    if (complete.size().orElse(size) != size) {
      throw new StoreException(
          Failure.INVALID_REQUEST, "The object has " + size + " bytes, not x-amz-mp-object-size.");
    }
  }

  /** The MD5 of the parts' MD5s, and their number. */
  String etag() {
    return etagOf(parts.stream().map(Part::etag).toList());
  }

  private static String etagOf(List<String> ofParts) {
    return FileMetadata.md5(HexFormat.of().parseHex(String.join("", ofParts)))
        + "-"
        + ofParts.size();
  }

  /** Computes the object's checksum; fails with BadDigest if the client expects another. */
  Optional<Checksum> checksum() {
    var algorithm = parts.getFirst().checksum().map(Checksum::algorithm);
    boolean all =
        algorithm.isPresent()
            && parts.stream()
                .allMatch(part -> part.checksum().map(Checksum::algorithm).equals(algorithm));
    var computed = all ? Optional.of(joined(algorithm.get())) : Optional.<Checksum>empty();
    var ofUpload = complete.upload().checksumAlgorithm();
    complete
        .checksum()
        .ifPresent(given -> WholeChecksum.require(given, ofUpload, computed, checksums));
    return computed;
  }

  private Checksum joined(ChecksumAlgorithm algorithm) {
    var upload = complete.upload();
    boolean whole =
        upload.checksumAlgorithm().isEmpty()
            || upload
                .checksumType()
                .map(Checksum.Type.FULL_OBJECT::equals)
                .orElse(algorithm == ChecksumAlgorithm.CRC64NVME);
    var sums = parts.stream().map(part -> part.checksum().orElseThrow().value()).toList();
    if (!whole || !algorithm.isCombinable()) {
      var value = ChecksumMath.composite(algorithm, sums);
      return new Checksum(algorithm, Checksum.Type.COMPOSITE, value);
    }
    var value = sums.getFirst();
    for (int at = 1; at < parts.size(); at++) {
      value = ChecksumMath.combine(algorithm, value, sums.get(at), parts.get(at).size());
    }
    return new Checksum(algorithm, Checksum.Type.FULL_OBJECT, value);
  }
}
