package coffer.store.event.queue;

import coffer.policy.Principal;
import coffer.policy.RequestContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request about a queue, as the conditions of policies see it.
 *
 * @param account the queue's
 */
public record QueueRequest(
    Principal principal,
    Instant now,
    String region,
    Client client,
    String account,
    Map<String, String> resourceTags)
    implements RequestContext {
  /**
   * What the client has sent.
   *
   * @param tagKeys of the tags that it adds or removes
   */
  public record Client(
      boolean secure,
      String address,
      Optional<String> agent,
      Map<String, String> tags,
      Collection<String> tagKeys) {
    /** A service calls from within the cloud, so over TLS and from no address. */
    static final Client SERVICE = new Client(true, "", Optional.empty(), Map.of(), List.of());
  }

  @Override
  public boolean secure() {
    return client.secure();
  }

  @Override
  public String sourceIp() {
    return client.address();
  }

  @Override
  public Optional<String> userAgent() {
    return client.agent();
  }

  @Override
  public Optional<String> resourceAccount() {
    return Optional.of(account);
  }

  @Override
  public Map<String, String> requestTags() {
    return client.tags();
  }

  @Override
  public Collection<String> tagKeys() {
    return client.tagKeys();
  }
}
