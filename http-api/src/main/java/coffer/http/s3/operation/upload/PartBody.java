package coffer.http.s3.operation.upload;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import coffer.store.object.Body;
import coffer.store.object.TransferPace;
import coffer.store.object.Uploads.Upload;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The body of a part whose upload has no checksum algorithm. S3 gives such objects a CRC64NVME of
 * all their data, whatever checksums the client sends with the parts, so that is this body's own
 * checksum. The completion may list others: the one that was sent, and the CRCs, which cost little.
 */
final class PartBody implements Body {
  private static final ChecksumAlgorithm OWN = ChecksumAlgorithm.CRC64NVME;

  private final Body sent;
  private final Map<ChecksumAlgorithm, RunningChecksum> running =
      new EnumMap<>(ChecksumAlgorithm.class);
  private final Map<ChecksumAlgorithm, Checksum> finished = new EnumMap<>(ChecksumAlgorithm.class);

  /**
   * @param ofSent the algorithm that {@code sent} computes
   */
  PartBody(Body sent, ChecksumAlgorithm ofSent) {
    this.sent = sent;
    for (var algorithm : ChecksumAlgorithm.values()) {
      if (algorithm.isCombinable() && algorithm != ofSent) {
        running.put(algorithm, RunningChecksum.of(algorithm));
      }
    }
  }

  /**
   * The body to store as a part of an upload.
   *
   * @param declared the algorithm of the checksum that the client sends with it
   */
  static Body of(Upload upload, Body sent, Optional<ChecksumAlgorithm> declared) {
    return upload.checksumAlgorithm().isPresent() ? sent : new PartBody(sent, declared.orElse(OWN));
  }

  @Override
  public OptionalLong length() {
    return sent.length();
  }

  @Override
  public Source<ByteString, NotUsed> bytes() {
    return sent.bytes().map(this::counted);
  }

  @Override
  public Optional<ByteString> whole() {
    return sent.whole().map(this::counted);
  }

  @Override
  public TransferPace pace() {
    return sent.pace();
  }

  private ByteString counted(ByteString bytes) {
    var array = bytes.toArrayUnsafe();
    running.values().forEach(checksum -> checksum.update(array, 0, array.length));
    return bytes;
  }

  @Override
  public CompletionStage<Digests> digests() {
    return sent.digests()
        .thenApply(
            digests ->
                new Digests(
                    digests.length(),
                    Optional.ofNullable(finish(digests).get(OWN)),
                    digests.md5Hex()));
  }

  @Override
  public CompletionStage<List<Checksum>> otherChecksums() {
    return sent.digests()
        .thenApply(
            digests ->
                finish(digests).values().stream()
                    .filter(checksum -> checksum.algorithm() != OWN)
                    .toList());
  }

  /** Ends the computations once, when all bytes have been read. */
  private synchronized Map<ChecksumAlgorithm, Checksum> finish(Digests ofSent) {
    if (finished.isEmpty()) {
      running.forEach(
          (algorithm, checksum) ->
              finished.put(
                  algorithm,
                  new Checksum(algorithm, Checksum.Type.FULL_OBJECT, checksum.finishBase64())));
      ofSent.checksum().ifPresent(checksum -> finished.put(checksum.algorithm(), checksum));
    }
    return finished;
  }
}
