package coffer.http.s3.form;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.sigv2.SigV2Policy;
import coffer.http.auth.sigv2.SigV2Verifier;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.auth.sigv4.SignedPolicy;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.ClockLead;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * POST Object: stores the file of an HTML form. The fields of the form become the headers of a
 * PutObject request, which then takes the same way as any other. See the AWS pages "POST Object"
 * and "Browser-Based Uploads Using POST (AWS Signature Version 4)".
 */
public final class PostObject implements S3Operation {
  private static final Set<String> SERVICES = Set.of("s3", "s3express");

  private final S3Operation put;
  private final Authentication authentication;
  private final SigV4Verifier verifier;
  private final Clock clock;

  /**
   * @param put PutObject
   */
  public PostObject(
      S3Operation put, Authentication authentication, SigV4Verifier verifier, Clock clock) {
    this.put = put;
    this.authentication = authentication;
    this.verifier = verifier;
    this.clock = clock;
  }

  /**
   * @param call the request as authenticated by its headers, which must have no signature
   */
  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var request = call.request();
    var boundary = PartHead.boundary(request.headers().first("content-type").orElse(""));
    if (!(call.caller() instanceof Caller.Anonymous)) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "Only one auth mechanism allowed; the signature of a form must be in its fields.",
          Map.of("ArgumentName", "Authorization"));
    }
    return FormUpload.open(request, boundary)
        .thenCompose(
            upload -> {
              try {
                return store(call, upload).whenComplete((stored, failure) -> upload.discard());
              } catch (RuntimeException refused) {
                upload.discard();
                throw refused;
              }
            });
  }

  private CompletionStage<S3Response> store(S3Call call, FormUpload upload) {
    var form = upload.form();
    var key = form.key();
    var answer = UploadAnswer.of(form);
    var request = call.request();
    var bucket = request.bucket().orElseThrow();
    var unread =
        request
            .withoutQuery()
            .with(FormHeaders.of(form, request.headers()))
            .to(request.bucket(), Optional.of(key));
    boolean version2 = SigV2Policy.isIn(form.fields());
    if (version2 && BucketNames.kindOf(bucket) == BucketKind.DIRECTORY) {
      throw SigV4Errors.oldVersion();
    }
    var policy =
        version2
            ? Optional.of(SigV2Policy.parse(form.fields()))
            : SignedPolicy.parse(form.fields());
    policy.ifPresent(signed -> request.facts().formSignature(version2 ? "SigV2" : "SigV4"));
    var signer = policy.map(signed -> authenticate(unread, signed, version2));
    var size = policy.map(signed -> check(signed, form, bucket)).orElse(SizeRange.ANY);
    requireSameBucket(form, bucket);
    var caller = signer.map(S3Call::caller).orElse(call.caller());
    request.connection().admit(caller.principal());
    var meter = authentication.admission().meter(caller.principal());
    var upgraded =
        new S3Call(
            meter.paced(unread.with(upload.length(), upload.file(size))),
            caller,
            signer.map(S3Call::payload).orElse(new PayloadSigning.Unsigned()),
            call.found());
    boolean version4 = policy.isPresent() && !version2;
    var checked = version4 ? upgraded : authentication.withoutVersion4(upgraded);
    return put.handle(checked.with(checked.request(), call.turn()))
        .thenApply(stored -> answer.to(request, bucket, key, stored));
  }

  private S3Call authenticate(S3Request request, SignedPolicy policy, boolean version2) {
    var call =
        authentication
            .with(
                (form, signed, secret, none) ->
                    version2
                        ? SigV2Verifier.verify(policy, secret)
                        : verifier.verify(policy, secret))
            .authenticate(request, policy.signature());
    if (call.caller() instanceof Caller.Iam iam && !SERVICES.contains(iam.service())) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "Error parsing the X-Amz-Credential parameter; incorrect service. This endpoint belongs"
              + " to \"s3\".",
          Map.of("ArgumentName", "X-Amz-Credential"));
    }
    return call;
  }

  private SizeRange check(SignedPolicy signed, Form form, String bucket) {
    var policy = PostPolicy.parse(signed.base64());
    var now = clock.instant();
    policy.check(form, bucket, now.minus(ClockLead.of(clock).ofDeadline(policy.expiration(), now)));
    return policy.size();
  }

  private static void requireSameBucket(Form form, String bucket) {
    if (form.field("bucket").filter(named -> !named.equals(bucket)).isPresent()) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "The field 'bucket' names another bucket than the URL of the form.",
          Map.of("ArgumentName", "bucket"));
    }
  }
}
