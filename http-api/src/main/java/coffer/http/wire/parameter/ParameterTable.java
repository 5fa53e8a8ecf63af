package coffer.http.wire.parameter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/** The reader of this package's resources, which list names of parameters by operation. */
public final class ParameterTable {
  private ParameterTable() {}

  public static Map<String, Set<String>> read(String api) {
    var rows = new Properties();
    try (var text = ParameterTable.class.getResourceAsStream(api + ".properties")) {
      rows.load(Objects.requireNonNull(text, api));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    var table = new HashMap<String, Set<String>>();
    for (var operation : rows.stringPropertyNames()) {
      var names = rows.getProperty(operation);
      table.put(operation, names.isEmpty() ? Set.of() : Set.of(names.split(" +")));
    }
    return Map.copyOf(table);
  }
}
