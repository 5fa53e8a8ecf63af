package coffer.node.object.extent;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentPage;
import coffer.node.index.record.ExtentQuery;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.StreamOwner;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The pages of one paged object, each checked against what its row says. Thread-safe. */
final class ExtentPages {
  private final ObjectIndex index;
  private final StreamOwner owner;
  private final PagedObject object;
  private volatile SealedKey sealedKey;

  ExtentPages(ObjectIndex index, Bucket bucket, PagedObject object) {
    this.index = index;
    this.object = object;
    owner = StreamOwner.of(bucket, object.info());
    sealedKey = object.sealedKey();
  }

  /** Names the extents among those of all buckets. */
  String name() {
    return owner.bucket().id() + object.group();
  }

  /** The index of the first extent with a greater part number. */
  int indexAfter(int number) {
    if (object.numbers().isEmpty()) {
      return Math.min(number, object.count());
    }
    int found = Collections.binarySearch(object.numbers(), number);
    return found < 0 ? -found - 1 : found + 1;
  }

  private int number(int at) {
    return object.numbers().isEmpty() ? at + 1 : object.numbers().get(at);
  }

  /** Reads at least the first of the extents {@code [from, to)}. See {@link ExtentQuery.Span}. */
  CompletionStage<List<Extent>> read(int from, int to, long dataFrom, long until, int heapBytes) {
    var span = new ExtentQuery.Span(number(from), number(to - 1), dataFrom, until, heapBytes);
    return index.extents(query(span)).thenApply(page -> checked(from, page));
  }

  /** Keeps the extents readable for another minute, and returns whether the object was deleted. */
  CompletionStage<Boolean> keep() {
    return index
        .keepExtents(query(ExtentQuery.Span.withoutData(number(0), number(0), 0)))
        .thenApply(ExtentPage::deleted);
  }

  private ExtentQuery query(ExtentQuery.Span span) {
    return new ExtentQuery(owner, object.group(), sealedKey, span);
  }

  /** A missing row would shift all bytes behind it. */
  private List<Extent> checked(int from, ExtentPage page) {
    var extents = page.extents();
    if (extents.isEmpty()) {
      throw new StoreException(
          Failure.UNAVAILABLE, "The object was replaced or deleted while it was being read.");
    }
    for (int at = 0; at < extents.size(); at++) {
      if (from + at >= object.count() || extents.get(at).partNumber() != number(from + at)) {
        throw new IllegalStateException("an object with missing extents");
      }
    }
    sealedKey = page.sealedKey();
    return extents;
  }
}
