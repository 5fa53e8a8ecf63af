package coffer.node.index.record;

import coffer.store.object.ObjectInfo;

/** An object with all its extents, or with its last ones if it has many. */
public sealed interface FoundObject permits ObjectRecord, PagedObject {
  ObjectInfo info();
}
