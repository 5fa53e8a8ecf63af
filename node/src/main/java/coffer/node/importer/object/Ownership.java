package coffer.node.importer.object;

import coffer.node.client.listing.Version;

/**
 * Which versions of a bucket in the target a run may replace and delete: those of its own source.
 *
 * @param source the name that the run records with each version
 * @param adopts whether imported versions without a recorded source count as its own
 */
public record Ownership(String source, boolean adopts) {
  /** Who wrote a version. */
  enum Writer {
    THIS_SOURCE,
    /** A client, replication, or an import from another source. */
    OTHER,
    /** An import that did not record its source. */
    UNKNOWN
  }

  /**
   * A delete marker {@code null} has neither headers nor an id, so it passes for an imported one.
   */
  Writer of(Version version) {
    if (version.source().isPresent()) {
      return version.source().get().name().equals(source) ? Writer.THIS_SOURCE : Writer.OTHER;
    }
    if (version.isMarker() && !version.isNull() && Positions.isSealed(version, source)) {
      return Writer.THIS_SOURCE;
    }
    boolean imported =
        (version.isMarker() || version.sourceId().isPresent())
            && (version.isNull() || Positions.isSealed(version, ""));
    if (!imported) {
      return Writer.OTHER;
    }
    return adopts ? Writer.THIS_SOURCE : Writer.UNKNOWN;
  }
}
