package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.remote.Answer;
import coffer.node.config.remote.RemoteFailure;
import coffer.node.config.remote.listing.Version;
import coffer.store.text.XmlWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** The copy of a large object by a multipart upload, which a later run takes up where it ended. */
final class PartCopy {
  private static final int PARTS_MAX = 10_000;
  private static final int LANES = 4;

  private final Job job;
  private final SourceBucket source;
  private final Version version;
  private final LongConsumer partDone;
  private final String path;
  private final long partBytes;
  private final Map<Integer, String> etags = new ConcurrentHashMap<>();

  PartCopy(Job job, SourceBucket source, Version version, LongConsumer partDone) {
    this.job = job;
    this.source = source;
    this.version = version;
    this.partDone = partDone;
    path = source.path(version.key());
    partBytes = Math.max(VersionCopy.WHOLE_BYTES_MAX / 2, Math.ceilDiv(version.size(), PARTS_MAX));
  }

  void copy(Map<String, String> query, Map<String, String> headers) {
    var id =
        job.target()
            .send("POST", path, query, headers, new byte[0])
            .xml("InitiateMultipartUploadResult")
            .childText("UploadId")
            .orElse("");
    try (var lanes = new Workers(LANES)) {
      findParts(id);
      int parts = (int) Math.ceilDiv(version.size(), partBytes);
      for (int each = 1; each <= parts; each++) {
        int number = each;
        lanes.submit(1, () -> copyPart(id, number));
      }
      lanes.await();
      job.target().repeated(() -> job.target().once(() -> complete(id, parts)));
    } catch (SourceBucket.Overtaken changed) {
      abort(id);
      throw changed;
    } catch (SideFailure failed) {
      // What may pass, and a lack of space or rights, leaves the parts for the next run.
      if (!failed.remote().isPassing() && failed.status() != 403) {
        abort(id);
      }
      throw failed;
    }
  }

  private void abort(String id) {
    job.target().find("DELETE", path, Map.of("uploadId", id));
  }

  private void findParts(String id) {
    var after = Optional.of("0");
    while (after.isPresent()) {
      var query = Map.of("uploadId", id, "part-number-marker", after.get(), "encoding-type", "url");
      var page = job.target().get(path, query).xml("ListPartsResult");
      for (var part : page.children("Part")) {
        int number = Integer.parseInt(part.childText("PartNumber").orElseThrow());
        if (Long.parseLong(part.childText("Size").orElseThrow()) == length(number)) {
          etags.put(number, part.childText("ETag").orElseThrow());
        }
      }
      boolean more = page.childText("IsTruncated").filter("true"::equals).isPresent();
      after = more ? page.childText("NextPartNumberMarker") : Optional.empty();
    }
  }

  private long length(int number) {
    return Math.min(partBytes, version.size() - (number - 1) * partBytes);
  }

  private void copyPart(String id, int number) {
    if (!etags.containsKey(number)) {
      var answer = job.target().repeated(() -> upload(id, number));
      etags.put(number, answer.header("etag").orElse(""));
    }
    partDone.accept(length(number));
  }

  private Answer upload(String id, int number) {
    var target = job.target();
    var query = Map.of("uploadId", id, "partNumber", Integer.toString(number));
    try (var download = source.open(version, (number - 1) * partBytes, length(number))) {
      var body = new Relay(job, source.side(), download.body(), length(number));
      return target.once(() -> target.client().upload(path, query, Map.of(), body));
    }
  }

  private Answer complete(String id, int parts) {
    var xml = XmlWriter.document("CompleteMultipartUpload");
    for (int number = 1; number <= parts; number++) {
      xml.open("Part")
          .text("PartNumber", "" + number)
          .text("ETag", etags.getOrDefault(number, ""))
          .close();
    }
    var size = Map.of("x-amz-mp-object-size", Long.toString(version.size()));
    var answer =
        job.target().client().send("POST", path, Map.of("uploadId", id), size, xml.bytes());
    // A completion that takes long reports its failure after the status 200.
    if (!answer.text().contains("<CompleteMultipartUploadResult")) {
      throw RemoteFailure.refused(500, answer.body());
    }
    return answer;
  }
}
