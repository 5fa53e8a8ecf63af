package coffer.node.cluster.report;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.peer.tls.CertificateState;
import java.util.List;
import java.util.Map;

/**
 * What a node has found out about its own disk and settings; part of its {@link NodeReport}.
 *
 * @param damagedCopies number of its copies and shards that are damaged now
 * @param diskFull whether it refuses new objects for lack of room
 * @param diskLow whether it soon will
 * @param logStopped whether a log takes no more writes until a restart
 * @param indexDamaged whether it has damaged rows that no other replica can replace
 * @param indexRepairing whether damaged rows are being replaced
 * @param emptyGroups those of its groups that have no bucket
 * @param quarantined number of its blobs that no row refers to, and that wait for their deletion
 * @param sweepPaused whether these are too many to be plausible
 * @param lifecycleDayMillis the length of a day in lifecycle rules
 * @param censuses of the groups whose blobs it counts
 * @param certificate of the operator's own
 * @param placements by the id of each of its scopes, what it places blobs by; see {@link
 *     BlobCensus.Basis#placement()}
 * @param drivesAbsent number of its drives that may have pieces, and cannot be read
 * @param shortScopes ids of the scopes in which new blobs may lack pieces that nobody has counted
 *     yet; release 0.5.0 sends none
 * @param strict the setting
 */
public record NodeFindings(
    long damagedCopies,
    boolean diskFull,
    boolean diskLow,
    boolean logStopped,
    NodeProgress progress,
    boolean indexDamaged,
    boolean indexRepairing,
    List<String> emptyGroups,
    long quarantined,
    boolean sweepPaused,
    long lifecycleDayMillis,
    List<BlobCensus> censuses,
    CertificateState certificate,
    Map<String, String> placements,
    int drivesAbsent,
    List<String> shortScopes,
    boolean strict) {
  public NodeFindings {
    emptyGroups = List.copyOf(emptyGroups);
    censuses = List.copyOf(censuses);
    placements = Map.copyOf(placements);
    shortScopes = shortScopes == null ? List.of() : List.copyOf(shortScopes);
  }
}
