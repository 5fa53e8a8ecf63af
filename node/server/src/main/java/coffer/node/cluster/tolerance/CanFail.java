package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What can fail right now, by the pieces, replicas, mirrors and keys that exist; part of the
 * status.
 *
 * @param now null while the blobs are being counted
 * @param target what the configured zones, nodes, drives and code give once all is in place
 * @param limit why {@code now} is below the target, as a clause; else null
 * @param scopes the region first
 */
public record CanFail(
    @Nullable Tolerance now, Tolerance target, @Nullable String limit, List<OfScope> scopes) {
  /**
   * The same for the general purpose buckets, or for the directory buckets of a zone.
   *
   * @param inUse false for a zone without directory buckets
   * @param freeBytes of large objects that still fit; null if unknown
   */
  public record OfScope(
      String scope,
      boolean inUse,
      @Nullable Tolerance now,
      Tolerance target,
      @Nullable String limit,
      @Nullable Long freeBytes,
      Vital vital) {}

  /**
   * What a scope cannot do without, each with a clause that says why.
   *
   * @param nodes by id
   * @param drives by the id of their node and their own, joined by a slash
   * @param unreached by id, the nodes that seem down to the answering node but may be running
   */
  public record Vital(
      Map<String, String> zones,
      Map<String, String> nodes,
      Map<String, String> drives,
      Map<String, String> unreached) {
    public static String key(String nodeId, DriveReport drive) {
      return nodeId + "/" + drive.id();
    }
  }

  /**
   * The least of the scopes in use. Directory buckets are meant to fail with their zone, so only
   * the region counts for zones.
   */
  public static CanFail of(List<OfScope> scopes) {
    var region = scopes.getFirst();
    var now = region.now;
    var target = region.target;
    var limit = region.limit;
    for (var zone : scopes.stream().skip(1).filter(OfScope::inUse).toList()) {
      target = within(target, zone.target);
      now = now == null || zone.now == null ? null : within(now, zone.now);
      limit = limit == null ? zone.limit : limit;
    }
    return new CanFail(now, target, now != null && now.reaches(target) ? null : limit, scopes);
  }

  private static Tolerance within(Tolerance all, Tolerance ofZone) {
    return all.and(new Tolerance(all.zones(), ofZone.nodes(), ofZone.drives()));
  }
}
