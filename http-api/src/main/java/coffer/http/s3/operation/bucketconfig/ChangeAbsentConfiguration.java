package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.text.XmlElement;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The PUT and DELETE operations of a configuration that Coffer does not support, see {@link
 * GetAbsentConfiguration}. Some tools submit the default value or delete the configuration without
 * reading it first. This succeeds, because nothing changes; any other value is rejected with the
 * name of the feature.
 */
public final class ChangeAbsentConfiguration implements S3Operation {
  private static final int BODY_BYTES_MAX = 64 * 1024;

  private final Access access;
  private final String action;
  private final Answer answer;

  private ChangeAbsentConfiguration(Access access, String action, Answer answer) {
    this.access = access;
    this.action = action;
    this.answer = answer;
  }

  private interface Answer {
    CompletionStage<S3Response> to(S3Call call, CompletionStage<?> allowed);
  }

  /**
   * Creates a PUT operation.
   *
   * @param feature S3's name for the unsupported feature
   * @param same the values of the default configuration, which is accepted
   */
  public static ChangeAbsentConfiguration put(
      Access access, String action, String feature, String root, List<String> same) {
    return new ChangeAbsentConfiguration(
        access,
        action,
        (call, allowed) ->
            allowed
                .thenCompose(bucket -> RequestBodies.collect(call, BODY_BYTES_MAX))
                .thenApply(
                    body -> {
                      requireNoChange(XmlElement.parse(body, root), same, feature);
                      return S3Response.empty(200);
                    }));
  }

  /** Creates a DELETE operation. */
  public static ChangeAbsentConfiguration delete(Access access, String action) {
    return new ChangeAbsentConfiguration(
        access, action, (call, allowed) -> allowed.thenApply(bucket -> S3Response.empty(204)));
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return answer.to(call, access.authorizeControl(call, action));
  }

  private static void requireNoChange(XmlElement root, List<String> same, String feature) {
    if (!root.children().stream().map(child -> child.text().strip()).toList().equals(same)) {
      var element = root.children().isEmpty() ? root : root.children().getFirst();
      throw UnsupportedBucketFeatures.feature(feature, element.name());
    }
  }
}
