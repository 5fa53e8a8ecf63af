package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests of when a follower gets an extra heartbeat. */
final class CommitNoticeTest {
  private final CommitNotice notice = new CommitNotice();

  @Test
  void followerThatDoesNotAskGetsNone() {
    assertFalse(notice.isDue(7, 5));
    assertFalse(notice.isDue(0, -1));
  }

  @Test
  void isDueOnceTheFollowerHasTheEntryAndUntilItKnows() {
    notice.want(7);
    notice.want(6);
    assertFalse(notice.isDue(6, 5));
    assertTrue(notice.isDue(7, 6));
    assertFalse(notice.isDue(7, 7));
  }

  @Test
  void eachEntryIsAnnouncedOnce() {
    notice.want(7);
    notice.sent(8);
    notice.want(8);
    assertFalse(notice.isDue(9, 5));
    notice.want(9);
    assertTrue(notice.isDue(9, 5));
  }
}
