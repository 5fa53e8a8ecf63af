package coffer.node.object.lifecycle;

import coffer.store.object.ObjectInfo;
import java.time.Instant;
import java.util.function.Predicate;

/** Something that a listing has shown to be due under a lifecycle rule. */
sealed interface Due {

  /**
   * The latest version of a key.
   *
   * @param still whether it is due as it is now
   */
  record Current(String key, Predicate<ObjectInfo> still) implements Due {}

  /**
   * A noncurrent version.
   *
   * @param latest the latest version of its key, see {@link coffer.node.index.record.Judged}
   */
  record Version(String key, String versionId, String latest, Predicate<ObjectInfo> still)
      implements Due {}

  record Marker(String key, String versionId, String latest, Instant made) implements Due {}

  record Upload(String key, String uploadId) implements Due {}
}
