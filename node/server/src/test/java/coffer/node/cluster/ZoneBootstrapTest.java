package coffer.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests of when an actor system is given up. */
final class ZoneBootstrapTest {
  private static final Member SELF = PeerNode.member("n1", 7350);
  private static final long TOO_LONG = ZoneBootstrap.JOINING_MAX.toNanos() + 1;

  private final AtomicLong now = new AtomicLong();
  private final View view = new View();
  private final ZoneBootstrap bootstrap =
      new ZoneBootstrap(
          new ZoneSurvey(new ZoneNode.Fixed(SELF, List.of(SELF)), PeerCalls.NONE), view, now::get);

  private static final class View implements ZoneBootstrap.Cluster {
    ZoneAnswer state = ZoneAnswer.none("n1");
    boolean ended;
    int joins;

    @Override
    public ZoneAnswer state() {
      return state;
    }

    @Override
    public boolean ended() {
      return ended;
    }

    @Override
    public void join(Member node) {
      joins++;
    }
  }

  @Test
  void systemThatIsNeverAdmittedIsReplaced() {
    assertEquals(Optional.empty(), bootstrap.round());
    assertEquals(1, view.joins);
    now.addAndGet(TOO_LONG);
    assertEquals(Optional.of(RejoinReason.STUCK), bootstrap.round());
  }

  @Test
  void memberIsKeptUntilItIsRemoved() {
    view.state = new ZoneAnswer("n1", true, "n1#1", 1, "n1");
    now.addAndGet(TOO_LONG);
    assertEquals(Optional.empty(), bootstrap.round());
    view.state = ZoneAnswer.none("n1");
    assertEquals(Optional.empty(), bootstrap.round());
    view.ended = true;
    assertEquals(Optional.of(RejoinReason.DOWNED), bootstrap.round());
  }
}
