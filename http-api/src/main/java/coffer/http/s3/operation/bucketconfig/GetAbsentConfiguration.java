package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.text.XmlWriter;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The GET operation of a configuration that Coffer does not support. The response is that of AWS
 * for a bucket without such a configuration, because tools that manage buckets read all of them.
 */
public final class GetAbsentConfiguration implements S3Operation {
  private final Access access;
  private final String action;
  private final Supplier<XmlWriter> answer;

  private GetAbsentConfiguration(Access access, String action, Supplier<XmlWriter> answer) {
    this.access = access;
    this.action = action;
    this.answer = answer;
  }

  /** Returns an empty document. */
  public static GetAbsentConfiguration empty(Access access, String action, String root) {
    return new GetAbsentConfiguration(access, action, () -> XmlWriter.document(root));
  }

  /** Returns a document with a single element, the default value. */
  public static GetAbsentConfiguration value(
      Access access, String action, String root, String name, String value) {
    return new GetAbsentConfiguration(
        access, action, () -> XmlWriter.document(root).text(name, value));
  }

  /** Fails with the error for a bucket without the configuration. */
  public static GetAbsentConfiguration missing(Access access, String action, S3Error error) {
    return new GetAbsentConfiguration(
        access,
        action,
        () -> {
          throw new S3Exception(error);
        });
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeControl(call, action)
        .thenApply(bucket -> S3Response.xml(200, answer.get().bytes()));
  }
}
