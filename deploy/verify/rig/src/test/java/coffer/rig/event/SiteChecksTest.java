package coffer.rig.event;

import static coffer.rig.check.Finding.Status.OK;
import static coffer.rig.check.Finding.Status.UNKNOWN;
import static coffer.rig.check.Finding.Status.VIOLATED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.rig.check.Finding;
import coffer.rig.history.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SiteChecksTest {
  private static final Subject KEY = new Subject("bucket", "key");
  private static final List<StoredVersion> FIRST =
      List.of(version("b", 0, "COMPLETED"), version("a", 1, "COMPLETED"));
  private static final StoredVersion B = version("b", 0, "REPLICA");
  private static final StoredVersion A = version("a", 1, "REPLICA");

  private static StoredVersion version(String id, int age, String status) {
    return new StoredVersion(KEY, id, false, age, "content of " + id, status);
  }

  private static Finding.Status second(StoredVersion... replicas) {
    return SiteChecks.identical(List.of(), FIRST, List.of(replicas)).status();
  }

  @Test
  void everyDifferenceIsFound() {
    assertEquals(OK, second(B, A));
    assertEquals(VIOLATED, second(B));
    assertEquals(VIOLATED, second(B, A, A));
    assertEquals(VIOLATED, second(B, A, new StoredVersion(KEY, "c", true, -1, "", "")));
    assertEquals(VIOLATED, second(B, new StoredVersion(KEY, "a", false, 1, "other", "REPLICA")));
    assertEquals(VIOLATED, second(version("a", 0, "REPLICA"), version("b", 1, "REPLICA")));
    assertEquals(VIOLATED, second(B, version("a", 1, "COMPLETED")));
  }

  @Test
  void versionMustNotStayPending() {
    var pending = List.of(version("b", 0, "PENDING"));
    assertEquals(VIOLATED, SiteChecks.identical(List.of(), pending, List.of(B)).status());
  }

  @Test
  void deletedVersionStaysAtSecondSite() {
    var deletion =
        List.of(new Write(KEY, Write.DELETE, Write.Result.ACKNOWLEDGED, "r", "a", "", 0, 1));
    var rest = FIRST.subList(0, 1);
    assertEquals(OK, SiteChecks.identical(deletion, rest, List.of(B, A)).status());
    assertEquals(VIOLATED, SiteChecks.identical(deletion, rest, List.of(B)).status());
  }

  @Test
  void emptySitesProveNothing() {
    assertEquals(UNKNOWN, SiteChecks.identical(List.of(), List.of(), List.of()).status());
  }
}
