package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.index.record.Completion;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectRow;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class UploadConflictsTest {
  private static final Bucket BUCKET = Samples.bucket("b", 1);

  private final MapView view = new MapView();

  @BeforeEach
  void create() {
    view.apply(BucketDecisions.create(view, BUCKET));
  }

  private void put(String etag, int stream) {
    var object = Samples.object("k", etag, Samples.extent(1, stream, 3, Samples.run(stream)));
    view.apply(ObjectDecisions.put(view, BUCKET, object, WriteCondition.NONE, Samples.NOW));
  }

  private void delete() {
    view.apply(ObjectDecisions.delete(view, BUCKET, "k", WriteCondition.NONE, Samples.NOW));
  }

  private void begin() {
    view.apply(UploadDecisions.create(view, BUCKET, Samples.upload("k", "u")));
    var part = Samples.extent(1, 50, 5, Samples.run(50));
    view.apply(UploadDecisions.putPart(view, BUCKET, "k", "u", part, List.of(), Samples.NOW));
  }

  private Decision<Completion> complete(WriteCondition condition) {
    var parts = List.of(new ListedPart(1, "%032x".formatted(1050), Optional.empty()));
    var upload = Samples.upload("k", "u").upload();
    var complete =
        new Complete(
            BUCKET, upload, parts, Optional.empty(), OptionalLong.empty(), condition, false);
    return CompleteDecision.complete(
        view, complete, Optional.empty(), "opaque", Samples.NOW, Samples.NOW);
  }

  @Test
  void completesWhileTheObjectStays() {
    put("a", 1);
    begin();
    assertRefused(Failure.CONDITION_FAILED, () -> complete(Samples.ifNoneMatchAny()));
    view.apply(complete(Samples.ifMatch("a")));
    var made = ObjectDecisions.find(view, BUCKET, "k", Optional.empty()).orElseThrow();
    assertEquals("opaque", made.info().etag());
    assertFalse(made.info().headers().containsKey(ObjectRow.REPLACED));
  }

  @Test
  void refusesIfTheObjectWasReplaced() {
    put("a", 1);
    begin();
    put("a", 2);
    assertRefused(Failure.CONFLICT, () -> complete(Samples.ifMatch("a")));
    assertRefused(Failure.CONDITION_FAILED, () -> complete(Samples.ifMatch("b")));
    view.apply(complete(WriteCondition.NONE));
  }

  @Test
  void refusesIfTheObjectWasDeleted() {
    put("a", 1);
    begin();
    delete();
    assertRefused(Failure.CONFLICT, () -> complete(Samples.ifNoneMatchAny()));
    assertRefused(Failure.NO_SUCH_KEY, () -> complete(Samples.ifMatch("a")));
  }

  @Test
  void completesIfThereNeverWasAnObject() {
    begin();
    view.apply(complete(Samples.ifNoneMatchAny()));
  }
}
