package coffer.node.importer.iam;

import coffer.node.importer.report.Report;
import java.util.ArrayList;
import java.util.List;

/** A report that keeps its lines. */
public record RecordedReport(List<String> planned, List<String> notes, List<String> leftBehind)
    implements Report {
  public RecordedReport() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  @Override
  public void planned(String what) {
    planned.add(what);
  }

  @Override
  public void note(String subject, String reason) {
    notes.add(subject + ": " + reason);
  }

  @Override
  public void leftBehind(String subject, String reason) {
    leftBehind.add(subject + ": " + reason);
  }
}
