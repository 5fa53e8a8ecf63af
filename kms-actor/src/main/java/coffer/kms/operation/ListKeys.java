package coffer.kms.operation;

import coffer.kms.key.Constraints;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The ListKeys operation: lists the keys of the account, including those pending deletion. */
public final class ListKeys implements KmsOperation<ListKeys.Request, ListKeys.Response> {
  private final KmsEnvironment kms;

  public ListKeys(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(@Nullable Integer limit, @Nullable String marker) implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters().with("limit", limit).map();
    }
  }

  /** The response. */
  record Response(List<Entry> keys, @Nullable String nextMarker, boolean truncated) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    kms.access().requireInAccount("kms:ListKeys", "*", call);
    int limit = Constraints.range(request.limit(), 100, "limit", 1, 1000);
    var next = kms.table().keys(call.account(), Page.after(request.marker()), limit + 1);
    var page = Page.of(next, key -> key.value().keyId(), limit, request.marker());
    var entries =
        page.items().stream()
            .map(key -> new Entry(key.value().keyId(), key.value().arn()))
            .toList();
    return CompletableFuture.completedFuture(
        new Response(entries, page.nextMarker(), page.truncated()));
  }

  record Entry(String keyId, String keyArn) {}
}
