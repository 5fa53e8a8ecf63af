package coffer.node.object.lifecycle;

import java.util.List;

/** A listing of the keys with one prefix, judged by their lifecycle rules page by page. */
sealed interface RuleScan permits ObjectScan, VersionScan, UploadScan {
  int PAGE = 1000;

  /**
   * The verdicts on one page.
   *
   * @param examined the number of listed entries
   * @param first to be deleted, in any order
   * @param then to be deleted after those
   * @param lastKey the last key that is judged whole by now, after which a new scan may begin
   * @param more whether a page follows
   */
  record Page(int examined, List<Due> first, List<Due> then, String lastKey, boolean more) {}

  /** Reads the next page. Blocks. */
  Page next();
}
