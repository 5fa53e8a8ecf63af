package coffer.node.start.trace;

import coffer.node.config.StartException;
import java.util.List;
import java.util.Map;

/**
 * The decision whether a node sends traces, by the environment variables that OpenTelemetry has
 * specified: when an endpoint or an exporter is named.
 */
public final class TraceSwitch {
  private static final String EXPORTER = "OTEL_TRACES_EXPORTER";
  private static final List<String> ON =
      List.of(EXPORTER, "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
  private static final List<String> PROTOCOLS =
      List.of("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL");
  private static final String PROTOCOL = "http/protobuf";

  private TraceSwitch() {}

  /**
   * @throws StartException for an exporter or protocol that Coffer does not have
   */
  public static boolean isOn(Map<String, String> variables) {
    var exporter = value(variables, EXPORTER);
    if (ON.stream().allMatch(name -> value(variables, name).isEmpty())
        || exporter.equals("none")
        || value(variables, "OTEL_SDK_DISABLED").equalsIgnoreCase("true")) {
      return false;
    }
    require(EXPORTER, exporter, "otlp");
    PROTOCOLS.stream()
        .filter(name -> !value(variables, name).isEmpty())
        .findFirst()
        .ifPresent(name -> require(name, value(variables, name), PROTOCOL));
    return true;
  }

  private static String value(Map<String, String> variables, String name) {
    return variables.getOrDefault(name, "").strip();
  }

  private static void require(String name, String value, String expected) {
    if (!value.isEmpty() && !value.equals(expected)) {
      throw new StartException(name + " = " + value + ": expected " + expected);
    }
  }
}
