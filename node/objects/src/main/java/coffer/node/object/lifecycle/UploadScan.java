package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.object.Uploads;
import java.util.ArrayList;
import java.util.List;

/** The search for incomplete uploads that are to be aborted. */
final class UploadScan implements RuleScan {
  private final ObjectIndex index;
  private final Bucket bucket;
  private final RulesOfPrefix group;
  private final DueRules due;
  private String lastWhole;
  private String key;
  private String uploadId = "";

  UploadScan(ObjectIndex index, Bucket bucket, RulesOfPrefix group, DueRules due, String after) {
    this.index = index;
    this.bucket = bucket;
    this.group = group;
    this.due = due;
    this.lastWhole = after;
    this.key = after;
  }

  @Override
  public Page next() {
    var query = new Uploads.ListQuery(bucket, group.prefix(), "", key, uploadId, PAGE);
    var page = index.listUploads(query).toCompletableFuture().join();
    var old = new ArrayList<Due>();
    for (var upload : page.uploads()) {
      if (!upload.key().equals(key)) {
        lastWhole = key;
        key = upload.key();
      }
      uploadId = upload.uploadId();
      if (group.of(key).stream().anyMatch(rule -> due.aborts(rule, upload))) {
        old.add(new Due.Upload(key, uploadId));
      }
    }
    return new Page(page.uploads().size(), old, List.of(), lastWhole, page.nextKey().isPresent());
  }
}
