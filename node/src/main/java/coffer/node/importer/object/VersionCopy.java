package coffer.node.importer.object;

import coffer.node.client.Answer;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.copy.Original;
import coffer.node.client.copy.VersionUpload;
import coffer.node.client.listing.Version;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.object.ObjectInfo.PartInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The copy of one version or delete marker. It appears in the target whole, or not at all. */
final class VersionCopy {
  /** A larger object is copied in parts, so that a failure repeats only one of them. */
  static final long WHOLE_BYTES_MAX = Long.getLong("coffer.import.whole-bytes", 128L << 20);

  private static final int PARTS_MAX = 10_000;

  private final Job job;
  private final SourceBucket source;
  private final Version version;
  private final String path;
  private final Map<String, String> query;
  private int mismatches;

  /** A version that the target would refuse. */
  static final class Unfit extends RuntimeException {
    Unfit(String reason) {
      super(reason, null, false, false);
    }
  }

  VersionCopy(Job job, SourceBucket source, KeyPlan.Missing step) {
    this.job = job;
    this.source = source;
    version = step.source();
    path = source.path(version.key());
    query = CopyHeaders.provenance("import", step.position(), version.id(), version.time());
  }

  /** What a dry run does instead of a copy: fails as the copy would, as far as headers tell. */
  void check() {
    if (!version.isMarker()) {
      headers(version.metadata().orElseGet(() -> source.headers(version)));
    }
  }

  /**
   * @param partDone is told the bytes of each part of a large object
   */
  void copy(LongConsumer partDone) {
    try {
      if (version.isMarker()) {
        job.target().send("DELETE", path, query);
        return;
      }
      query.put("etag", version.etag());
      query.put("source", source.ownership().source());
      version.metadata().ifPresent(this::headers);
      if (version.size() > WHOLE_BYTES_MAX) {
        copyParts(partDone);
      } else {
        while (!job.target().repeated(this::copyWhole)) {
          mismatches++;
        }
      }
    } catch (SideFailure failed) {
      // An attempt whose answer was lost, or another run, has stored it.
      if (failed.side() != job.target() || failed.status() != 412) {
        throw failed;
      }
    }
  }

  /** False if the body does not match its checksum. The third attempt does without. */
  private boolean copyWhole() {
    var target = job.target();
    try (var download = source.open(version)) {
      var headers = headers(download.headers());
      if (mismatches < 2) {
        headers.putAll(Metadata.checksums(version, download.headers()));
      }
      Original original = (_, length) -> new Relay(job, source.side(), download, length);
      var request =
          new VersionUpload.Request(
              query, headers, version.size(), List.of(), Optional.empty(), original);
      target.once(
          () ->
              new VersionUpload(target.client(), path, VersionUpload.Policy.ONE_ATTEMPT)
                  .send(request));
    } catch (SideFailure failed) {
      if (failed.remote().code().equals("BadDigest") && mismatches < 2) {
        return false;
      }
      throw failed;
    }
    if (mismatches == 2) {
      job.report()
          .note(
              version.nameIn(source.name()),
              "copied as the source sends it, which does not match its ETag or checksum");
    }
    return true;
  }

  /** A later run takes the upload up where it ended. */
  private void copyParts(LongConsumer partDone) {
    long partBytes = Math.max(WHOLE_BYTES_MAX / 2, Math.ceilDiv(version.size(), PARTS_MAX));
    var parts = new ArrayList<PartInfo>();
    for (long left = version.size(); left > 0; left -= partBytes) {
      parts.add(new PartInfo(parts.size() + 1, Math.min(left, partBytes), Optional.empty()));
    }
    Original original =
        (from, length) -> new Relay(job, source.side(), source.open(version, from, length), length);
    var upload =
        new VersionUpload(job.target().client(), path, new Resumed(job.target(), partDone));
    try {
      upload.send(
          new VersionUpload.Request(
              query,
              headers(source.headers(version)),
              version.size(),
              parts,
              Optional.empty(),
              original));
    } catch (SourceBucket.Overtaken changed) {
      upload.abort();
      throw changed;
    } catch (SideFailure failed) {
      // What may pass, and a lack of space or rights, leaves the parts for the next run.
      if (!failed.remote().isPassing() && failed.status() != 403) {
        upload.abort();
      }
      throw failed;
    }
  }

  private record Resumed(Side target, LongConsumer partDone) implements VersionUpload.Policy {
    @Override
    public Answer step(Supplier<Answer> request) {
      return target.repeated(() -> target.once(request));
    }

    @Override
    public boolean resumes() {
      return true;
    }

    @Override
    public void arrived(long bytes) {
      partDone.accept(bytes);
    }
  }

  private Map<String, String> headers(Map<String, String> ofSource) {
    var state = source.state(version, ofSource, job.rechecks());
    Metadata.obstacle(version.key(), ofSource, state)
        .ifPresent(
            reason -> {
              throw new Unfit(reason);
            });
    var headers = Metadata.ofWrite(ofSource, state);
    if (Metadata.isUnderKms(ofSource)) {
      headers.put(CopyHeaders.ENCRYPTION, ofSource.get(CopyHeaders.ENCRYPTION));
      job.keys()
          .of(ofSource.getOrDefault(CopyHeaders.KMS_KEY, ""), source.isMinio())
          .ifPresent(arn -> headers.put(CopyHeaders.KMS_KEY, arn));
    }
    return headers;
  }
}
