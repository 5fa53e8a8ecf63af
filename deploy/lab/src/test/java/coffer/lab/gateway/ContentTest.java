package coffer.lab.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ContentTest {
  private static final int SIZE = 70_001;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4096, 70_000, SIZE})
  void thatOfAnObjectFollowsFromThoseOfItsParts(int cut) throws IOException {
    var bytes = new byte[SIZE];
    new Random(cut).nextBytes(bytes);
    var first = Content.of(new ByteArrayInputStream(bytes, 0, cut));
    var second = Content.of(new ByteArrayInputStream(bytes, cut, SIZE - cut));
    assertEquals(Content.of(new ByteArrayInputStream(bytes)), first.followedBy(second));
  }
}
