package coffer.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RequestScopeTest {
  private static final RequestScope SCOPE = new RequestScope("A1");

  @Test
  void scopeEndsWithItsTask() {
    assertEquals("A1", RequestScope.call(SCOPE, RequestScope::currentId));
    assertEquals("", RequestScope.currentId());
    assertEquals(
        "A1",
        RequestScope.call(
            SCOPE,
            () -> {
              RequestScope.call(null, () -> "nobody's");
              return RequestScope.currentId();
            }));
  }

  @Test
  void keptStageRunsItsDependentsForTheRequest() throws Exception {
    var asked = new CompletableFuture<String>();
    var id =
        RequestScope.call(
            SCOPE, () -> RequestScope.keep(asked).thenApply(answer -> RequestScope.currentId()));
    var failed =
        RequestScope.call(
            SCOPE,
            () -> RequestScope.keep(asked.thenApply(Integer::parseInt)).exceptionally(e -> 7));
    Thread.ofPlatform().start(() -> asked.complete("answer")).join();
    assertEquals("A1", id.toCompletableFuture().get(5, TimeUnit.SECONDS));
    assertEquals(7, failed.toCompletableFuture().get(5, TimeUnit.SECONDS));
    assertNull(RequestScope.current());
    var minimal = CompletableFuture.completedStage(8);
    assertEquals(
        8, RequestScope.call(SCOPE, () -> RequestScope.keep(minimal)).toCompletableFuture().get());
  }
}
