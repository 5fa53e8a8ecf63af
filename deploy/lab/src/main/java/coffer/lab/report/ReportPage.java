package coffer.lab.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;

/** The report as JSON, and as a page that needs nothing else. */
public final class ReportPage {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
  private static final String PAGE = page();

  private ReportPage() {}

  private static String page() {
    return LabFiles.text("report/report.html")
        .replace("\nSTYLE\n", "\n" + LabFiles.text("console/lab/report.css"))
        .replace("\nDRAWING\n", "\n" + LabFiles.text("console/lab/drawing.js"));
  }

  public static String json(Report report) {
    return written(report);
  }

  public static String json(RunReport report) {
    return written(report);
  }

  private static String written(Record report) {
    try {
      return JSON.writeValueAsString(report);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /**
   * Reads what {@link #json(Report)} has written.
   *
   * @throws IOException if it is no report
   */
  public static Report read(String json) throws IOException {
    return JSON.readerFor(Report.class)
        // The report of a run has further fields.
        .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .readValue(json);
  }

  /**
   * @param live whether the page fetches {@code report.json} beside it each second
   */
  public static String html(Report report, boolean live) {
    return filled(json(report), live);
  }

  public static String html(RunReport report) {
    return filled(json(report), false);
  }

  private static String filled(String json, boolean live) {
    // A name that contains "</script>" must not end the data.
    var data = json.replace("<", "\\u003c");
    return PAGE.replace("const live = LIVE;", "const live = " + live + ";")
        .replace(">REPORT<", ">" + data + "<");
  }
}
