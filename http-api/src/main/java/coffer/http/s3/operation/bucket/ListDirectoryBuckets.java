package coffer.http.s3.operation.bucket;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.header.XmlDates;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import coffer.store.text.XmlWriter;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListDirectoryBuckets.html">ListDirectoryBuckets</a>.
 */
public final class ListDirectoryBuckets implements S3Operation {
  private static final int BUCKETS_MAX = 1000;

  /** The header by which a client prefers a list without a zone that is down to an error. */
  private static final String PARTIAL = "x-coffer-partial-listing";

  private final Buckets buckets;
  private final Access access;

  public ListDirectoryBuckets(Buckets buckets, Access access) {
    this.buckets = buckets;
    this.access = access;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    access.authorizeIdentity(call, "s3express:ListAllMyDirectoryBuckets", "*");
    var query = call.request().query();
    var account = call.caller().principal().account();
    int limit = BucketPages.number(query, "max-directory-buckets", 0, BUCKETS_MAX, BUCKETS_MAX);
    boolean partial = call.request().headers().first(PARTIAL).orElse("").equals("true");
    return new BucketPages(partial ? buckets::list : buckets::listCompletely)
        .page(BucketKind.DIRECTORY, account, query.first("continuation-token"), "", limit)
        .thenApply(
            page -> {
              var xml = XmlWriter.document("ListAllMyDirectoryBucketsResult").open("Buckets");
              for (var bucket : page.buckets()) {
                xml.open("Bucket")
                    .text("Name", bucket.name())
                    .text("CreationDate", XmlDates.millis(bucket.created()))
                    .text("BucketArn", bucket.arn())
                    .close();
              }
              return S3Response.xml(
                  200, xml.close().text("ContinuationToken", page.next()).bytes());
            });
  }
}
