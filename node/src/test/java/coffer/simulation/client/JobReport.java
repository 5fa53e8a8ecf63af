package coffer.simulation.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a batch job that has ended says about itself.
 *
 * @param succeeded by its description, like {@code total} and {@code failed}
 * @param rows of its completion report
 */
record JobReport(String status, long total, long succeeded, long failed, List<Row> rows) {
  record Row(String versionId, boolean succeeded) {}

  /**
   * @param changed for each version that has existed all the time, whether it shows the job's work
   */
  List<String> contradictions(Map<String, Boolean> changed) {
    var found = new ArrayList<String>();
    // A job fails if it finds no version.
    if (!status.equals("Complete") && !(total == 0 && changed.isEmpty())) {
      found.add("the job is " + status);
    }
    long succeededRows = rows.stream().filter(Row::succeeded).count();
    if (succeeded + failed != total || rows.size() != total || succeededRows != succeeded) {
      found.add("the counts differ in " + this);
    }
    var reported = new HashSet<String>();
    for (var row : rows) {
      if (!reported.add(row.versionId())) {
        found.add(row.versionId() + " has two rows");
      } else if (row.succeeded() && !changed.getOrDefault(row.versionId(), true)) {
        found.add(row.versionId() + " has succeeded, and is unchanged");
      }
    }
    new TreeMap<>(changed)
        .keySet().stream()
            .filter(versionId -> !reported.contains(versionId))
            .forEach(versionId -> found.add(versionId + " was left out"));
    return found;
  }
}
