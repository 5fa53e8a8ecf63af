package coffer.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.RemoteFailure;
import coffer.node.config.StartException;
import coffer.store.text.XmlElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class KeyDependentsCommandTest {
  private static final String MORE = page("<IsTruncated>true</IsTruncated><Marker>m</Marker>");
  private static final String LAST = page("<IsTruncated>false</IsTruncated>");

  private final List<Map<String, String>> asked = new ArrayList<>();

  private static String page(String end) {
    return "<R><KeyArn>arn:k</KeyArn><Dependents/><Examined>2</Examined>" + end + "</R>";
  }

  /** An answer is a page, or the status of a refusal. */
  private String search(String... answers) {
    var next = List.of(answers).iterator();
    return KeyDependentsCommand.search(
        "alias/k",
        parameters -> {
          asked.add(Map.copyOf(parameters));
          var answer = next.next();
          if (!answer.startsWith("<")) {
            throw RemoteFailure.refused(Integer.parseInt(answer), new byte[0]);
          }
          return XmlElement.parse(answer.getBytes(UTF_8), "R");
        },
        _ -> {});
  }

  private void assertFails(String start, String... answers) {
    var message = assertThrows(StartException.class, () -> search(answers)).getMessage();
    assertTrue(String.valueOf(message).startsWith(start), message);
  }

  @Test
  void emptyPagesAndPassingFailuresDoNotEndTheSearch() {
    assertEquals(
        "nothing in any bucket needs arn:k; objects and uploads examined: 4",
        search(MORE, "503", LAST));
    assertEquals(Map.of("KeyId", "arn:k", "Marker", "m"), asked.getLast());
  }

  @Test
  void onlyACompleteSearchWithoutFindingsSucceeds() {
    var found = MORE.replace("<Dependents/>", "<Dependents><member/></Dependents>");
    assertFails("arn:k is still needed", found, LAST);
    assertFails("the search is incomplete", MORE, "403");
    assertFails("the search is incomplete", MORE, "503", "503", "503");
    assertFails("the search is incomplete", page(""));
    assertFails("the search is incomplete", "<R/>");
  }
}
