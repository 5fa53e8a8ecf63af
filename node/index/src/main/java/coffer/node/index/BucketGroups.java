package coffer.node.index;

import coffer.node.index.call.IndexCalls;
import coffer.node.index.group.IndexGroup;
import coffer.node.index.quota.Quotas;
import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The mapping of buckets to Raft groups: directory buckets belong to their zone's group, all others
 * to the region's, unless they name another one.
 */
final class BucketGroups {
  static final String REGION = "region";

  private final String zone;
  private final Optional<ReplicatedMembers> members;
  private final SingleNodeZones singleNodeZones;

  /**
   * @param zone this node's
   * @param members empty for a standalone node, whose zone has every directory bucket
   */
  BucketGroups(String zone, Optional<ReplicatedMembers> members, boolean allowsSingleNodeZones) {
    this.zone = zone;
    this.members = members;
    this.singleNodeZones = new SingleNodeZones(members, allowsSingleNodeZones);
  }

  SingleNodeZones singleNodeZones() {
    return singleNodeZones;
  }

  static String ofZone(String zone) {
    return "zone/" + zone;
  }

  String ownZone() {
    return ofZone(zone);
  }

  /** The bucket's group; fails with NoSuchBucket when the cluster lacks the zone in its name. */
  String of(Bucket bucket) {
    return BucketHome.named(bucket).orElseGet(() -> ofScope(bucket));
  }

  /** As {@link #of(Bucket)}, whichever group the bucket names. */
  String ofScope(Bucket bucket) {
    return of(bucket.name()).orElseThrow(() -> new StoreException(Failure.NO_SUCH_BUCKET));
  }

  /** The group to ask first for a name; empty when it has a zone that the cluster does not have. */
  Optional<String> of(String bucket) {
    return switch (BucketNames.kindOf(bucket)) {
      case GENERAL_PURPOSE -> Optional.of(REGION);
      case DIRECTORY -> {
        if (members.isEmpty()) {
          yield Optional.of(ownZone());
        }
        var named = BucketNames.zone(bucket);
        if (named.isEmpty()) {
          yield Optional.empty();
        }
        boolean complete = members.get().complete();
        if (members.get().groups().find(ofZone(named.get())).isEmpty()) {
          if (!complete) {
            throw new StoreException(Failure.UNAVAILABLE);
          }
          yield Optional.empty();
        }
        yield Optional.of(ofZone(named.get()));
      }
    };
  }

  /** The groups to ask first for buckets of the kind. The region may name a further one. */
  List<String> of(BucketKind kind) {
    return switch (kind) {
      case GENERAL_PURPOSE -> List.of(REGION);
      case DIRECTORY ->
          members.map(known -> ofZones(known.groups())).orElseGet(() -> List.of(ownZone()));
    };
  }

  /**
   * The quotas over all these groups.
   *
   * @param own this node's replicas
   */
  Quotas quotas(IndexCalls calls, Map<String, IndexGroup> own) {
    return new Quotas(
        calls,
        own.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, group -> group.getValue().quotas())),
        this::of,
        () -> elsewhere(own.keySet()));
  }

  /** The groups of which this node has no replica, or one that may lack rows. */
  List<String> elsewhere(Set<String> own) {
    if (members.isEmpty()) {
      return List.of();
    }
    var self = members.get().self();
    return members.get().groups().groups().stream()
        .filter(group -> !own.contains(group.name()) || !group.isHeldBy(self))
        .map(GroupDirectory.Group::name)
        .toList();
  }

  private static List<String> ofZones(GroupDirectory directory) {
    return directory.groups().stream()
        .filter(group -> group.scope() instanceof Scope.Zone)
        .map(GroupDirectory.Group::name)
        .toList();
  }
}
