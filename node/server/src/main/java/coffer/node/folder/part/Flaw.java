package coffer.node.folder.part;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A reason why a part does not belong with the others. */
public sealed interface Flaw {
  Part part();

  /** The part is absent or empty, or lacks a file that it always has. */
  record Missing(Part part, String file) implements Flaw {}

  /** The part has not been with the others in their last runs; times in ms since 1970. */
  record Older(Part part, long writtenMillis, long othersMillis) implements Flaw {}

  /** Both slots of the part's record are damaged. */
  record Damaged(Part part) implements Flaw {}

  /** The part has content but no record, so it may be that of any store of an earlier release. */
  record Unrecorded(Part part) implements Flaw {}

  /** The part is that of another store, or of another node of this one. */
  record Foreign(Part part, String store, String node) implements Flaw {}

  /** The flaw as a clause that names the folder. */
  default String text(Path data) {
    return part().named(data)
        + switch (this) {
          case Missing(var _, var file) -> " is missing or empty: it has no " + file;
          case Older(var _, var written, var others) ->
              " is older than the rest, or from a different copy: it was last used at %s, the rest at %s"
                  .formatted(time(written), time(others));
          case Damaged _ -> " has a damaged file \"" + PartRecord.FILE + "\"";
          case Unrecorded _ ->
              " is older than the rest, or from another store: it has no file \"%s\""
                  .formatted(PartRecord.FILE);
          case Foreign(var _, var store, var node) ->
              " is from another store or node: it belongs to node %s of %s".formatted(node, store);
        };
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }
}
