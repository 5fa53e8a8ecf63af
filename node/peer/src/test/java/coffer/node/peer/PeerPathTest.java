package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class PeerPathTest {
  private static Set<String> openTo(PeerPath.Access access) {
    return Stream.of(PeerPath.values())
        .filter(path -> path.access() == access)
        .map(PeerPath::text)
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @EnumSource(PeerPath.class)
  void noPathIsHiddenByAnEarlierOne(PeerPath path) {
    assertEquals(Optional.of(path), PeerPath.of(path.text()));
  }

  @Test
  void onlyThesePathsAreOpenToOthersThanMembers() {
    assertEquals(Set.of("/join", "/fenced/key"), openTo(PeerPath.Access.ANYONE));
    assertEquals(
        Set.of("/greet", "/features/level", "/fenced"), openTo(PeerPath.Access.ANY_RELEASE));
    assertEquals(
        Set.of("/ping", "/root-key", "/settings", "/index/region"),
        openTo(PeerPath.Access.JOINING));
  }

  @ParameterizedTest
  @EnumSource(PeerPath.class)
  void noTailReachesAPathThatIsOpenToOthersThanMembers(PeerPath path) {
    for (var tail : List.of("x", "/x", "?x", "/../ping")) {
      var found = PeerPath.of(path.text() + tail).map(PeerPath::access);
      assertEquals(PeerPath.Access.MEMBERS, found.orElse(PeerPath.Access.MEMBERS), tail);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/status, STATUS",
    "/status?edition=7, STATUS",
    "/index/region, INDEX",
    "/index/zone/z, INDEX",
    "/index/objects/read, INDEX",
    "/chunks/read/x/0, CHUNKS",
    "/sessions/issue, SESSIONS",
    "/queues/receive, QUEUES",
    "/copies/share, BACKGROUND",
    "/greet, CONTROL",
    "/features/level, CONTROL",
    "/history/region, CONTROL",
    "/term/region, CONTROL",
    "/fenced, CONTROL",
    "/recover/form, CONTROL",
    "/of-a-later-release, BACKGROUND",
  })
  void targetTellsTheKindOfTraffic(String target, PeerTraffic expected) {
    assertEquals(expected, PeerTraffic.of(target));
  }
}
