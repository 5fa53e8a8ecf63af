package coffer.node.index.record;

import coffer.store.object.ObjectInfo;
import java.util.List;

/** The index's record of an object: its metadata and the places of its bytes. */
public record ObjectRecord(ObjectInfo info, List<Extent> extents) implements FoundObject {
  public ObjectRecord {
    extents = List.copyOf(extents);
  }
}
