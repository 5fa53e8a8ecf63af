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
 * The PUT operation of a configuration that Coffer does not support, see {@link
 * GetAbsentConfiguration}. Some tools submit the default value without reading it first. This
 * succeeds, because nothing changes; any other value is rejected with the name of the feature.
 *
 * @param feature S3's name for the unsupported feature
 * @param same the values of the default configuration, which is accepted
 */
public record ChangeAbsentConfiguration(
    Access access, String action, String feature, String root, List<String> same)
    implements S3Operation {
  private static final int BODY_BYTES_MAX = 64 * 1024;

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorizeControl(call, action)
        .thenCompose(bucket -> RequestBodies.collect(call, BODY_BYTES_MAX))
        .thenApply(
            body -> {
              requireNoChange(XmlElement.parse(body, root), same, feature);
              return S3Response.empty(200);
            });
  }

  private static void requireNoChange(XmlElement root, List<String> same, String feature) {
    if (!root.children().stream().map(child -> child.text().strip()).toList().equals(same)) {
      var element = root.children().isEmpty() ? root : root.children().getFirst();
      throw UnsupportedBucketFeatures.feature(feature, element.name());
    }
  }
}
