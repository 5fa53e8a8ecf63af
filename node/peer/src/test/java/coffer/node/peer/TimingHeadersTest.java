package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TimingHeadersTest {
  private static final String DRIVE = "/mnt/a b;c,\r\nü";

  private final Timeline timeline = new Timeline(System::nanoTime);

  @Test
  void refusalNamesTheDriveThatHangs(@TempDir Path folder) {
    var authority = PeerNode.authority(folder);
    try (var caller = new PeerNode(authority, "a");
        var called = new PeerNode(authority, "b")) {
      called.serve(
          PeerPath.CHUNKS,
          _ -> {
            Span.begin(Step.ofDrive("", DRIVE, "write")).watch(new CompletableFuture<>());
            return CompletableFuture.completedStage(
                new Answer.Refused(PeerRefusal.UNAVAILABLE, RequestScope.currentId()));
          });
      var failure =
          RequestScope.call(
                  new RequestScope("0123456789ABCDEF", timeline),
                  () ->
                      caller
                          .calls()
                          .call(called.member(), "/chunks/x", new byte[0], Duration.ofSeconds(30)))
              .handle((_, failed) -> failed)
              .toCompletableFuture()
              .join();
      assertEquals("0123456789ABCDEF", failure.getMessage());
      var times = timeline.times();
      assertEquals(2, times.size());
      for (var time : times) {
        boolean isPeer = time.step().kind() == Step.Kind.PEER;
        assertEquals(
            isPeer ? Step.ofPeer("b", "chunks") : Step.ofDrive("b", DRIVE, "write"), time.step());
        assertEquals(isPeer ? Timeline.State.DONE : Timeline.State.UNFINISHED, time.state());
      }
    }
  }

  @Test
  void otherFormsAreSkipped() {
    TimingHeaders.learn(
        timeline, "b", ";read,-1,done,x;read,1,done,%Z;more,1,2,3,4;read,7,done,ok");
    assertEquals(
        List.of(Step.ofDrive("b", "ok", "read")),
        timeline.times().stream().map(Timeline.Time::step).toList());
    assertNull(TimingHeaders.scope("no id"));
    assertEquals("", TimingHeaders.ask(null));
  }

  @Test
  void manyDrivesFitALine() {
    for (int drive = 0; drive < 100; drive++) {
      timeline.add(Step.ofDrive("", "/ü".repeat(50) + drive, "lookup"), 1, false, false);
    }
    assertTrue(TimingHeaders.tell(timeline).length() <= 3_000);
  }
}
