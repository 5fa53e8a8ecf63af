package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.RequestPayment;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.text.XmlWriter;

/** The payer of a bucket's requests, see {@link RequestPayment}. */
public final class RequestPaymentKind implements ConfigurationKind {
  @Override
  public S3Response get(Bucket bucket) {
    var payer = RequestPayment.isOn(bucket) ? RequestPayment.REQUESTER : "BucketOwner";
    return S3Response.xml(
        200, XmlWriter.document("RequestPaymentConfiguration").text("Payer", payer).bytes());
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var payer = XmlBodies.REQUEST_PAYMENT.read(body).childText("Payer").orElseThrow();
    return Change.of(
        now -> RequestPayment.in(now, payer.equals(RequestPayment.REQUESTER)),
        S3Response.empty(200));
  }
}
