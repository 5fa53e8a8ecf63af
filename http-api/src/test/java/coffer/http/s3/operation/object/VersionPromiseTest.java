package coffer.http.s3.operation.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VersionPromiseTest {
  private final VersionPromise promise = new VersionPromise();

  @Test
  void commitUsesThePromisedId() {
    var headers = promise.make(Optional.of("id"), Map.of("a", "b")).toCompletableFuture();
    assertEquals(Map.of("a", "b", "x-amz-version-id", "id"), headers.join());
    assertEquals(Optional.of("id"), promise.atCommit());
  }

  @Test
  void responseWaitsForACommitThatHasBegun() {
    assertEquals(Optional.empty(), promise.atCommit());
    assertFalse(promise.make(Optional.of("id"), Map.of()).toCompletableFuture().isDone());
  }
}
