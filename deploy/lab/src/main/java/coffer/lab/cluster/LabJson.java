package coffer.lab.cluster;

import com.fasterxml.jackson.databind.json.JsonMapper;

/** The lab's JSON mapper. It is slow to load, and in a class of its own a start can do without. */
public final class LabJson {
  public static final JsonMapper MAPPER = new JsonMapper();

  private LabJson() {}
}
