package coffer.node.peer.placement;

import coffer.node.peer.Member;
import coffer.store.bucket.Bucket;
import java.util.List;
import java.util.Optional;

/** The nodes among which a bucket's data is placed. {@link GroupDirectory} has its groups. */
public sealed interface Scope {

  /** All nodes, for general purpose buckets. */
  record Region() implements Scope {
    @Override
    public String id() {
      return "region";
    }
  }

  /** The nodes of one zone, for its directory buckets. */
  record Zone(String zone) implements Scope {
    private static final String PREFIX = "zone/";

    @Override
    public String id() {
      return PREFIX + zone;
    }
  }

  /** {@code region} or {@code zone/<zone>}. */
  String id();

  static Scope of(Bucket bucket) {
    return of(bucket.zone());
  }

  /** The zone's scope, or the region's when it is empty. */
  static Scope of(Optional<String> zone) {
    return zone.isPresent() ? new Zone(zone.get()) : new Region();
  }

  /** Parses an {@link #id}; throws IllegalArgumentException for anything else. */
  static Scope parse(String id) {
    return withId(id).orElseThrow(() -> new IllegalArgumentException("not a scope"));
  }

  /** The scope that has this {@link #id}, if there can be one. */
  static Optional<Scope> withId(String id) {
    if (id.equals("region")) {
      return Optional.of(new Region());
    }
    return id.startsWith(Zone.PREFIX) && id.length() > Zone.PREFIX.length()
        ? Optional.of(new Zone(id.substring(Zone.PREFIX.length())))
        : Optional.empty();
  }

  default boolean contains(Member member) {
    return switch (this) {
      case Region region -> true;
      case Zone(var zone) -> member.zone().equals(zone);
    };
  }

  /** Those of the members that may store its blobs. */
  default List<Member> among(List<Member> members) {
    return members.stream().filter(this::contains).toList();
  }

  /** Whether this is a zone whose last node is leaving. */
  default boolean isEnding(List<Member> members) {
    var nodes = among(members);
    return this instanceof Zone
        && nodes.size() == 1
        && nodes.getFirst().state() == Member.State.LEAVING;
  }
}
