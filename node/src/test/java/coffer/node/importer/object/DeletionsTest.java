package coffer.node.importer.object;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeletionsTest {
  private static Deletions of(int due, int imported, OptionalLong limit) {
    var deletions = new Deletions(limit, true);
    deletions.countImported(imported);
    IntStream.range(0, due).forEach(number -> deletions.countDue("k" + number));
    return deletions;
  }

  private static long mostThatMayGo(int imported, OptionalLong limit) {
    return IntStream.rangeClosed(1, imported)
        .takeWhile(due -> of(due, imported, limit).obstacle().isEmpty())
        .count();
  }

  @Test
  void tenOrATenthMayGoButNotAllOfSeveral() {
    assertEquals(
        List.of(1L, 1L, 9L, 10L, 10L, 50L),
        IntStream.of(1, 2, 10, 30, 100, 500)
            .mapToObj(imported -> mostThatMayGo(imported, OptionalLong.empty()))
            .toList());
  }

  @Test
  void givenLimitReplacesTheUsualOne() {
    assertEquals(30, mostThatMayGo(30, OptionalLong.of(30)));
    assertEquals(0, mostThatMayGo(30, OptionalLong.of(0)));
  }

  @Test
  void noMoreIsDeletedThanWasCounted() {
    var deletions = of(1, 5, OptionalLong.empty());
    assertEquals(List.of(true, false), List.of(deletions.take(), deletions.take()));
  }
}
