package coffer.kms.operation;

import coffer.kms.key.AwsManagedKey;
import coffer.kms.key.Constraints;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.ring.AliasRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The ListAliases operation: lists the aliases of the account or of one key. {@code alias/aws/s3}
 * is among them before it has a key, which DescribeKey creates, as on AWS.
 */
public final class ListAliases implements KmsOperation<ListAliases.Request, ListAliases.Response> {
  private final KmsEnvironment kms;

  public ListAliases(KmsEnvironment kms) {
    this.kms = kms;
  }

  record Request(@Nullable String keyId, @Nullable Integer limit, @Nullable String marker)
      implements KmsRequest {
    @Override
    public Map<String, Object> auditParameters() {
      return new AuditParameters().with("keyId", keyId).with("limit", limit).map();
    }
  }

  /** The response. */
  record Response(List<Entry> aliases, @Nullable String nextMarker, boolean truncated) {}

  @Override
  public Class<Request> requestType() {
    return Request.class;
  }

  @Override
  public CompletionStage<Response> perform(Request request, KmsCallContext call) {
    kms.access().requireInAccount("kms:ListAliases", "*", call);
    int limit = Constraints.range(request.limit(), 50, "limit", 1, 100);
    var aliases = new ArrayList<Entry>();
    if (request.keyId() != null) {
      var keyId = Constraints.keyId(request.keyId(), "keyId");
      var key = kms.keys().findById(keyId, call).value();
      if (key.account().equals(call.account())) {
        var after = Page.after(request.marker());
        kms.table().aliasNames(key).stream()
            .filter(name -> name.compareTo(after) > 0)
            .limit(limit + 1L)
            .flatMap(name -> kms.table().alias(key.account(), name).stream())
            .forEach(alias -> aliases.add(Entry.of(alias.value())));
      }
    } else {
      kms.table()
          .aliases(call.account(), Page.after(request.marker()))
          .limit(limit + 1L)
          .forEach(alias -> aliases.add(Entry.of(alias.value())));
    }
    if (request.keyId() == null
        && kms.table().alias(call.account(), AwsManagedKey.ALIAS).isEmpty()) {
      var arn = kms.arns().alias(call.account(), AwsManagedKey.ALIAS);
      aliases.add(new Entry(AwsManagedKey.ALIAS, arn, null, null, null));
      aliases.sort(Comparator.comparing(Entry::aliasName));
    }
    var page = Page.of(aliases, Entry::aliasName, limit, request.marker());
    return CompletableFuture.completedFuture(
        new Response(page.items(), page.nextMarker(), page.truncated()));
  }

  record Entry(
      String aliasName,
      String aliasArn,
      @Nullable String targetKeyId,
      @Nullable Instant creationDate,
      @Nullable Instant lastUpdatedDate) {
    static Entry of(AliasRecord alias) {
      return new Entry(
          alias.name(),
          alias.arn(),
          alias.keyId(),
          Instant.ofEpochMilli(alias.createdMillis()),
          Instant.ofEpochMilli(alias.updatedMillis()));
    }
  }
}
