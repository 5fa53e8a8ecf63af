package coffer.node.importer.report;

/** The receiver of an import's findings, from any thread. No text may contain a secret. */
public interface Report {
  /** Something that is copied, or would be by a run that is not dry. */
  void planned(String what);

  /** A difference between source and target that does no harm. */
  void note(String subject, String reason);

  /** Something that cannot be carried over. */
  void leftBehind(String subject, String reason);
}
