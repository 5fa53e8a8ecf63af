package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** Copies in the console destroy only what the user has agreed to, whoever else writes. */
final class ReplacingSteps {
  private static final String REPLACE = "Replace it";

  private final ConsoleBrowser browser;
  private final CopyDialogs dialogs;
  private final S3Client s3;
  private final String bucket;

  ReplacingSteps(ConsoleBrowser browser, S3Client s3, String bucket) {
    this.browser = browser;
    this.dialogs = new CopyDialogs(browser);
    this.s3 = s3;
    this.bucket = bucket;
  }

  /** The consent is for the object that was shown, not for one that came later. */
  void moveOverAnother() throws IOException {
    put("draft", "new");
    put("final", "old");
    dialogs.open(bucket, "draft");
    dialogs.relocate("Move", bucket, "final");
    browser.see("This cannot be undone.");
    browser.picture("move-replaces");
    assertEquals(List.of(), browser.barriers());
    assertEquals("old", content("final"));
    put("final", "later");
    dialogs.agree(REPLACE);
    browser.see("5 B, modified");
    assertFalse(browser.field(REPLACE).isChecked());
    assertEquals("later", content("final"));
    dialogs.agree(REPLACE);
    dialogs.awaitClosed();
    assertEquals("new", content("final"));
    assertEquals(1, s3.listObjectsV2(list -> list.bucket(bucket)).keyCount());
  }

  /** Somebody writes the destination, or the source, just before the console does. */
  void loseRacesToWrite() {
    for (var written : List.of("free", "racer")) {
      put("racer", "mine");
      dialogs.open(bucket, "racer");
      before("PUT", "free", () -> put(written, "theirs"));
      dialogs.relocate("Move", bucket, "free");
      browser.see("Nothing was written");
      dialogs.cancel();
      assertEquals("theirs", content(written));
      s3.deleteObject(delete -> delete.bucket(bucket).key("free"));
    }
    browser.click("Edit Metadata");
    browser.field("Content type").fill("text/csv");
    put("racer", "theirs again");
    dialogs.submit();
    browser.see("The object was changed in the meantime.");
    dialogs.cancel();
    assertEquals(
        "text/plain", s3.headObject(head -> head.bucket(bucket).key("racer")).contentType());
  }

  /** Somebody writes the source between its copy and its deletion. */
  void loseRaceToDelete() {
    put("moving", "mine");
    dialogs.open(bucket, "moving");
    before("DELETE", "moving", () -> put("moving", "theirs"));
    dialogs.relocate("Move", bucket, "moved");
    browser.see("the old one was not deleted: it was changed in the meantime.");
    dialogs.cancel();
    assertEquals(List.of("theirs", "mine"), List.of(content("moving"), content("moved")));
  }

  /** While versioning is suspended, what a restored version replaces is gone. */
  void restoreWithoutVersioning() {
    versioning(BucketVersioningStatus.ENABLED);
    put("history", "first");
    versioning(BucketVersioningStatus.SUSPENDED);
    put("history", "second");
    dialogs.open(bucket, "history");
    browser.click("Restore");
    browser.see("It may be permanently deleted");
    browser.picture("restore-replaces");
    assertEquals("second", content("history"));
    dialogs.agree(REPLACE);
    dialogs.awaitClosed();
    assertEquals("first", content("history"));

    versioning(BucketVersioningStatus.ENABLED);
    put("history", "third");
    versioning(BucketVersioningStatus.SUSPENDED);
    dialogs.open(bucket, "history");
    browser.click("Edit Metadata");
    browser.see("The older version “null” of history");
    dialogs.cancel();
  }

  private void versioning(BucketVersioningStatus status) {
    s3.putBucketVersioning(
        put -> put.bucket(bucket).versioningConfiguration(v -> v.status(status)));
  }

  /** Does something once, when the console is about to send such a request. */
  private void before(String method, String key, Runnable other) {
    var done = new AtomicBoolean();
    var url = Pattern.compile("/" + bucket + "/" + key + "(\\?renameObject=?)?$");
    browser.page().unrouteAll();
    browser
        .page()
        .route(
            url,
            route -> {
              if (route.request().method().equals(method) && !done.getAndSet(true)) {
                other.run();
              }
              route.resume();
            });
  }

  private void put(String key, String content) {
    s3.putObject(
        put -> put.bucket(bucket).key(key).contentType("text/plain"),
        RequestBody.fromString(content));
  }

  private String content(String key) {
    return s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
  }
}
