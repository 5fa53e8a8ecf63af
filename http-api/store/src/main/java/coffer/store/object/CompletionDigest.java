package coffer.store.object;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import coffer.store.object.Uploads.Complete;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * What a store remembers of a completion, to tell its repetition from another one. Stored durably.
 *
 * @param parts the SHA-256 of the listed numbers and ETags, in base64
 * @param checksums the same of the checksums in the request; empty if it has none
 */
public record CompletionDigest(String parts, String checksums) {
  public static CompletionDigest of(Complete complete) {
    var parts = complete.parts().stream().map(part -> part.number() + " " + part.bareEtag());
    var ofParts =
        complete.parts().stream()
            .flatMap(part -> part.checksum().map(sum -> part.number() + " " + text(sum)).stream());
    var checksums =
        Stream.concat(ofParts, complete.checksum().map(CompletionDigest::text).stream()).toList();
    return new CompletionDigest(
        digest(parts), checksums.isEmpty() ? "" : digest(checksums.stream()));
  }

  /** Whether a completion lists the same parts, with the same checksums or with none. */
  public boolean isRepeatedBy(Complete complete) {
    var other = of(complete);
    return parts.equals(other.parts)
        && (other.checksums.isEmpty() || checksums.equals(other.checksums));
  }

  /** The refusal of a completion that does not repeat the first. */
  public static StoreException notRepeated() {
    return new StoreException(
        Failure.NO_SUCH_UPLOAD,
        "The upload has been completed. A repetition needs the same parts and checksums, and with"
            + " checksums the SSE-C key or kms:Decrypt.");
  }

  private static String text(Checksum checksum) {
    return checksum.algorithm().name() + " " + checksum.value();
  }

  private static String digest(Stream<String> texts) {
    var digest = RunningChecksum.of(ChecksumAlgorithm.SHA256);
    texts.forEach(
        text -> {
          var bytes = (text.length() + ":" + text).getBytes(StandardCharsets.UTF_8);
          digest.update(bytes, 0, bytes.length);
        });
    return digest.finishBase64();
  }
}
