package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.bucket.Bucket;
import coffer.store.text.Ascii;

/** The headers by which a caller makes sure that a bucket belongs to the account it has in mind. */
enum ExpectedOwner {
  OF_BUCKET("x-amz-expected-bucket-owner"),
  OF_SOURCE("x-amz-source-expected-bucket-owner");

  private final String header;

  ExpectedOwner(String header) {
    this.header = header;
  }

  boolean isIn(S3Call call) {
    return call.request().headers().has(header);
  }

  /** Fails with AccessDenied if the call expects another owner. */
  void require(S3Call call, Bucket bucket) {
    var expected = call.request().headers().first(header);
    if (expected.isEmpty() || expected.get().equals(bucket.account())) {
      return;
    }
    if (expected.get().length() != 12 || !Ascii.only(expected.get(), Ascii::isDigit)) {
      throw new S3Exception(
          S3Error.InvalidBucketOwnerAWSAccountID,
          "The value of the expected bucket owner parameter must be an AWS Account ID... ["
              + expected.get()
              + "]");
    }
    throw new S3Exception(S3Error.AccessDenied);
  }
}
