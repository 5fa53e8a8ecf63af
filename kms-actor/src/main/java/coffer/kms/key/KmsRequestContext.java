package coffer.kms.key;

import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.KeyUsage;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The request context of KMS for policy evaluation. As on AWS, a request that S3 makes for a client
 * counts as internal: over TLS, without the client's address.
 *
 * @param subject the existing key, or the one to create; empty for operations without a key
 */
public record KmsRequestContext(
    ServerContext server,
    KmsCallContext call,
    Optional<Subject> subject,
    KmsParameters parameters,
    ContextPairs pairs)
    implements RequestContext {

  KmsRequestContext(
      ServerContext server,
      KmsCallContext call,
      Optional<Subject> subject,
      KmsParameters parameters) {
    this(server, call, subject, parameters, new ContextPairs(parameters.encryptionContext()));
  }

  /** The context shared by all requests. */
  record ServerContext(Clock clock, String region, KeyTable table) {}

  /**
   * An existing key, or one that is about to be created.
   *
   * @param origin the source of its key material, by its name in the API
   * @param record empty for a key that is about to be created
   */
  public record Subject(
      String account,
      KeySpec spec,
      KeyUsage usage,
      String origin,
      boolean multiRegion,
      Map<String, String> tags,
      Optional<KeyRecord> record) {

    public static Subject of(KeyRecord key) {
      return new Subject(
          key.account(),
          key.spec(),
          key.usage(),
          key.origin(),
          key.multiRegion(),
          key.tags(),
          Optional.of(key));
    }
  }

  @Override
  public Principal principal() {
    return call.principal();
  }

  @Override
  public Instant now() {
    return server.clock().instant();
  }

  @Override
  public String region() {
    return server.region();
  }

  @Override
  public boolean secure() {
    return call.origin().secure();
  }

  @Override
  public String sourceIp() {
    return call.origin().sourceAddress();
  }

  @Override
  public Optional<String> userAgent() {
    return Optional.of(call.origin().userAgent()).filter(agent -> !agent.isEmpty());
  }

  @Override
  public boolean viaService() {
    return call.viaService().isPresent();
  }

  @Override
  public Optional<String> resourceAccount() {
    return Optional.of(subject.map(Subject::account).orElseGet(call::account));
  }

  @Override
  public Map<String, String> resourceTags() {
    return subject.map(Subject::tags).orElse(Map.of());
  }

  @Override
  public Map<String, String> requestTags() {
    return parameters.tags();
  }

  @Override
  public Collection<String> tagKeys() {
    return parameters.tagKeys();
  }

  /** An AWS service belongs to no account. */
  Optional<String> callerAccount() {
    return principal().isAwsService() ? Optional.empty() : Optional.of(call.account());
  }

  Map<String, String> encryptionContext() {
    return parameters.encryptionContext();
  }

  Optional<String> parameter(String name) {
    return Optional.ofNullable(parameters.others().get(name));
  }

  /** The service that makes the request on behalf of the principal. */
  Optional<String> service() {
    return call.viaService();
  }

  Optional<String> spec() {
    return subject.map(key -> key.spec().name());
  }

  Optional<String> usage() {
    return subject.map(key -> key.usage().name());
  }

  Optional<String> origin() {
    return subject.map(Subject::origin);
  }

  Optional<String> multiRegion() {
    return subject.map(key -> String.valueOf(key.multiRegion()));
  }

  /** All multi-Region keys are primary keys, because there is one Region. */
  Optional<String> multiRegionKeyType() {
    return subject.filter(Subject::multiRegion).map(key -> "PRIMARY");
  }

  /** The alias by which the request refers to the key. */
  Optional<String> requestAlias() {
    return parameter(KmsParameters.ALIAS)
        .or(() -> subject.flatMap(Subject::record).flatMap(key -> call.aliasOf(key.arn())));
  }

  /** All aliases of the key. */
  List<String> resourceAliases() {
    return subject.flatMap(Subject::record).map(server.table()::aliasNames).orElse(List.of());
  }
}
