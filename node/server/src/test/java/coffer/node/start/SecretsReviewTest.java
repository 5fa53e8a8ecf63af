package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.ExposedSecrets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SecretsReviewTest {
  @ParameterizedTest
  @CsvSource({
    "'', , false",
    "third, , true",
    "third, third, true",
    "second, , true",
    "second, first, true",
    "second, second, true",
    "second, third, false",
    "first, second, false"
  })
  void keyIsExposedUntilARekeyUnderALaterOne(String exposed, String rekeyedTo, boolean opens) {
    assertEquals(
        opens,
        SecretsReview.opensData(
            new ExposedSecrets(exposed, ""),
            List.of("third", "second", "first"),
            () -> Optional.ofNullable(rekeyedTo)));
  }
}
