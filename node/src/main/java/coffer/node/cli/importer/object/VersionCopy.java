package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.remote.listing.Version;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** The copy of one version or delete marker. It appears in the target whole, or not at all. */
final class VersionCopy {
  /** A larger object is copied in parts, so that a failure repeats only one of them. */
  static final long WHOLE_BYTES_MAX = Long.getLong("coffer.import.whole-bytes", 128L << 20);

  private final Job job;
  private final SourceBucket source;
  private final Version version;
  private final String path;
  private final Map<String, String> query = new HashMap<>();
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
    query.put("import", "");
    query.put("position", step.position());
    query.put("last-modified", version.time().toString());
    query.put("source-version-id", version.id());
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
      version.metadata().ifPresent(this::headers);
      if (version.size() > WHOLE_BYTES_MAX) {
        new PartCopy(job, source, version, partDone).copy(query, headers(source.headers(version)));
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
      var body = new Relay(job, source.side(), download.body(), version.size());
      target.once(() -> target.client().upload(path, query, headers, body));
    } catch (SideFailure failed) {
      if (failed.remote().code().equals("BadDigest") && mismatches < 2) {
        return false;
      }
      throw failed;
    }
    if (mismatches == 2) {
      job.report()
          .note(
              KeyWork.subject(source, version),
              "copied as the source sends it, which does not match its ETag or checksum");
    }
    return true;
  }

  private Map<String, String> headers(Map<String, String> ofSource) {
    var state = source.state(version, ofSource);
    Metadata.obstacle(version.key(), ofSource, state)
        .ifPresent(
            reason -> {
              throw new Unfit(reason);
            });
    var headers = Metadata.ofWrite(ofSource, state);
    if (Metadata.isUnderKms(ofSource)) {
      headers.put(Metadata.ENCRYPTION, ofSource.get(Metadata.ENCRYPTION));
      job.keys()
          .of(ofSource.getOrDefault(Metadata.KMS_KEY, ""))
          .ifPresent(arn -> headers.put(Metadata.KMS_KEY, arn));
    }
    return headers;
  }
}
