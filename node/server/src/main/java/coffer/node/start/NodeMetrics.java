package coffer.node.start;

import coffer.cache.AccountShare.Use;
import coffer.http.server.Traffic;
import coffer.kms.actor.OpenedKeys;
import coffer.kms.rootkey.RootKeySource;
import coffer.metrics.Metrics;
import coffer.node.peer.tls.EndpointTls;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.Healing.Progress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The metrics of a node: its index, clock, blob replicas and connections to other nodes. */
final class NodeMetrics {
  private NodeMetrics() {}

  static void register(Metrics metrics, OpenedStore store) {
    var index = store.index();
    metrics.gauge(
        "coffer_index_leader",
        "Whether this node leads the group.",
        "group",
        () ->
            index.replicas().stream()
                .collect(
                    Collectors.toMap(
                        replica -> replica.group(),
                        replica -> replica.log().leadership().leader() ? 1L : 0L)));
    metrics.counter(
        "coffer_coded_writes_total",
        "Blobs that were to be erasure-coded, by the form in which this node wrote them.",
        "form",
        store.blobs().counts()::writes);
    metrics.counter(
        "coffer_decoded_reads_total",
        "Stripes that this node decoded for clients.",
        store.blobs().counts()::decodings);
    metrics.gauge(
        "coffer_feature_level",
        "The stored feature level of the cluster.",
        () -> index.level().levels().cluster());
    metrics.counter(
        "coffer_index_follower_reads_total",
        "Index reads of groups that this node follows, by who answered them.",
        "answered_by",
        index::followerReads);
    metrics.counter("coffer_index_damaged_total", "Damaged index rows found.", index::damages);
    metrics.counter(
        "coffer_index_replaced_total",
        "Replacements of a group's damaged rows by those of another replica.",
        index::replacements);
    metrics.gauge(
        "coffer_clock_ahead_seconds",
        "Seconds by which the system clock is ahead of this node's trusted clock.",
        () -> store.time().reading().aheadSeconds());
    metrics.gauge(
        "coffer_expiry_paused",
        "Whether expiry is paused, because the clock of this node is not trusted.",
        () -> store.time().reading().paused() ? 1 : 0);
    metrics.counter(
        "coffer_runs_healed_total",
        "Copies and shards that repair has built.",
        healed(store, Progress::healed));
    metrics.counter(
        "coffer_bytes_healed_total",
        "Bytes of the copies and shards that repair has built.",
        healed(store, Progress::bytes));
    registerQuotas(metrics, index::memoryQuotas);
    if (store.role() instanceof MemberRole member) {
      register(metrics, member.peering());
    }
  }

  private static void registerQuotas(Metrics metrics, Supplier<Map<String, Use>> quotas) {
    metrics.gauge(
        "coffer_memory_quota_bytes",
        "Memory that this node allows all accounts together.",
        "quota",
        () -> each(quotas.get(), Use::quotaBytes));
    metrics.gauge(
        "coffer_memory_quota_used_bytes",
        "What all accounts take of that memory.",
        "quota",
        () -> each(quotas.get(), Use::usedBytes));
    metrics.gauge(
        "coffer_memory_quota_largest_account_bytes",
        "What the largest account takes of that memory.",
        "quota",
        () -> each(quotas.get(), Use::largestAccountBytes));
  }

  private static Map<String, Long> each(Map<String, Use> quotas, ToLongFunction<Use> figure) {
    return quotas.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, of -> figure.applyAsLong(of.getValue())));
  }

  /** Registers the cache of KMS keys. */
  static void register(Metrics metrics, OpenedKeys opened) {
    metrics.counter(
        "coffer_key_cache_hits_total",
        "Uses of KMS keys that were served from the cache.",
        opened::hits);
    metrics.counter(
        "coffer_key_cache_misses_total",
        "Uses of KMS keys that the key service had to decrypt first.",
        opened::misses);
  }

  /** Registers the bytes of the servers. */
  static void register(Metrics metrics, Traffic traffic) {
    metrics.counter(
        "coffer_received_bytes_total", "Bytes received from clients.", traffic::received);
    metrics.counter("coffer_sent_bytes_total", "Bytes sent to clients.", traffic::sent);
  }

  /**
   * Registers the facts that an operator must know of keys: where the root key comes from, and when
   * certificates expire.
   *
   * @param endpoint of the port for clients; empty without TLS
   */
  static void registerKeys(Metrics metrics, OpenedStore store, Optional<EndpointTls> endpoint) {
    var rootKey = store.settings().rootKey();
    var source =
        switch (rootKey) {
          case RootKeySource.GeneratedFile generated -> "generated-file";
          case RootKeySource.Passphrase passphrase -> "passphrase";
          case RootKeySource.KeyFile file -> "key-file";
          case RootKeySource.Outside(var seal) -> seal.kind().setting();
        };
    metrics.gauge(
        "coffer_root_key_info", "The source of the root key.", "source", () -> Map.of(source, 1L));
    metrics.gauge(
        "coffer_root_key_seal_reachable",
        "Whether the external key that seals the root key, if there is one, can still unseal it.",
        () -> rootKey.isLost() ? 0 : 1);
    metrics.gauge(
        "coffer_certificate_expiry_timestamp_seconds",
        "Expiry time of the certificates in use, in seconds since the Unix epoch.",
        "certificate",
        () -> {
          var ends = new TreeMap<String, Long>();
          store
              .role()
              .authority()
              .ifPresent(authority -> ends.put("authority", end(authority.certificate())));
          endpoint.ifPresent(tls -> ends.put("endpoint", end(tls.certificate())));
          if (store.role() instanceof MemberRole member) {
            ends.put("node", end(member.peering().tls().identity().certificate()));
          }
          return ends;
        });
  }

  private static long end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant().getEpochSecond();
  }

  private static void register(Metrics metrics, PeerEndpoint peering) {
    metrics.histogram(
        "coffer_peer_call_seconds",
        "Latency of this node's calls to another node.",
        List.of("peer", "work"),
        peering.calls()::times);
    metrics.gauge(
        "coffer_peers_reachable", "Other nodes that are not down.", peering.table()::reached);
    metrics.counter(
        "coffer_zone_rejoins_total",
        "Times that this node had to join its zone's actor cluster again.",
        "reason",
        peering.zone()::rejoins);
  }

  private static LongSupplier healed(OpenedStore store, ToLongFunction<Progress> field) {
    return () -> store.role().healing().map(Healing::progress).map(field::applyAsLong).orElse(0L);
  }
}
