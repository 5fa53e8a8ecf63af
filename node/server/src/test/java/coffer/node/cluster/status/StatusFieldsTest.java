package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.admin.storage.DriveAnswer;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.report.NodeReport;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Jackson turns a public method such as {@code isFull()} into a field, which would then be an API.
 */
final class StatusFieldsTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** A record with such a method. */
  public record Accident(int pieces) {
    public boolean isEmpty() {
      return pieces == 0;
    }
  }

  /** A record that has the accident deep inside. */
  public record Outer(Map<String, List<Accident>> inner) {}

  @Test
  void jsonHasOnlyTheComponentsOfItsRecords() {
    assertEquals(Set.of("ClusterStatus.conversion"), furtherFields(ClusterStatus.class));
    assertEquals(Set.of(), furtherFields(NodeReport.class));
    assertEquals(Set.of(), furtherFields(LayoutReport.class));
    assertEquals(Set.of(), furtherFields(DriveAnswer.class));
  }

  @Test
  void fieldByAccidentIsFound() {
    assertEquals(Set.of("Accident.empty"), furtherFields(Outer.class));
  }

  private static Set<String> furtherFields(Class<?> type) {
    return furtherFields(JSON.constructType(type)).collect(Collectors.toSet());
  }

  private static Stream<String> furtherFields(JavaType type) {
    if (type.isContainerType()) {
      return furtherFields(type.getContentType());
    }
    if (!type.isRecordType()) {
      return Stream.empty();
    }
    var record = type.getRawClass();
    var components = Stream.of(record.getRecordComponents()).map(RecordComponent::getName).toList();
    return JSON.getSerializationConfig().introspect(type).findProperties().stream()
        .flatMap(
            field ->
                components.contains(field.getName())
                    ? furtherFields(field.getPrimaryType())
                    : Stream.of(record.getSimpleName() + "." + field.getName()));
  }
}
