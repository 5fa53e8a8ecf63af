package coffer.store.accesspoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScopeTest {
  private static final Scope SCOPE =
      new Scope(List.of("in/", "also/"), List.of("GetObject", "ListBucket"));

  @ParameterizedTest
  @CsvSource({
    "s3:GetObject, in/a, true",
    "s3:GetObjectVersion, also/a, true",
    "s3:ListBucket, in/, true",
    "s3:ListBucket, '', false",
    "s3:ListBucket, i, false",
    "s3:GetObject, out/in/, false",
    "s3:GetObjectAttributes, in/a, false",
    "s3:PutObject, in/a, false"
  })
  void limitsKeysAndOperations(String action, String path, boolean permitted) {
    assertEquals(permitted, SCOPE.permits(action, path));
  }

  @ParameterizedTest
  @CsvSource({"s3:PutObject, a", "s3:ListBucket, ''"})
  void emptyScopePermitsEverything(String action, String path) {
    assertEquals(true, new Scope(List.of(), List.of()).permits(action, path));
  }
}
