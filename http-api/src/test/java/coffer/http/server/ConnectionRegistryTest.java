package coffer.http.server;

import static coffer.policy.Principal.ANONYMOUS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.server.ConnectionRegistry.TrackedConnection;
import coffer.http.wire.Connection.Route;
import coffer.policy.Principal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ConnectionRegistryTest {
  private static final int PLACES = 160;
  private static final int UNRESERVED = PLACES - PLACES / 16;
  private static final Principal FIRST = Principal.root("111111111111");
  private static final Principal SECOND = Principal.root("222222222222");
  private static final Principal THIRD = Principal.root("333333333333");

  private final Queue<Runnable> soon = new ArrayDeque<>();
  private final Queue<Runnable> later = new ArrayDeque<>();
  private final List<Integer> cutOff = new ArrayList<>();
  private final List<Integer> ended = new ArrayList<>();
  private final List<Integer> flushed = new ArrayList<>();
  private boolean requestsHeld;
  private long now;
  private boolean busy;
  private final ConnectionRegistry room =
      new ConnectionRegistry(PLACES, () -> now, () -> busy, soon::add, later::add);
  private int entered;

  private TrackedConnection register() {
    int number = entered++;
    return room.register(
        new InetSocketAddress(number + 1),
        new ConnectionRegistry.Peer() {
          @Override
          public void abort() {
            cutOff.add(number);
          }

          @Override
          public void close() {
            ended.add(number);
          }

          @Override
          public boolean holdsRequest() {
            return requestsHeld;
          }

          @Override
          public void flush() {
            flushed.add(number);
          }
        },
        0);
  }

  private List<TrackedConnection> register(int count) {
    var places = new ArrayList<TrackedConnection>();
    for (int i = 0; i < count; i++) {
      places.add(register());
    }
    return places;
  }

  private void after(Duration time) {
    now += time.toNanos();
    var due = soon.isEmpty() ? later.poll() : soon.poll();
    if (due != null) {
      due.run();
    }
  }

  @Test
  void newConnectionsGetLongerWhileTheProcessIsBusy() {
    busy = true;
    register(PLACES);
    after(Duration.ofSeconds(19));
    assertEquals(List.of(), cutOff);
    busy = false;
    after(Duration.ofMillis(100));
    assertEquals(PLACES - PLACES / 4, cutOff.size());
  }

  @Test
  void idleConnectionsGetLongerWhileTheProcessIsBusy() {
    busy = true;
    var idle = register(PLACES - 10);
    idle.forEach(place -> place.admit(FIRST));
    idle.forEach(TrackedConnection::requestCompleted);
    after(Duration.ofSeconds(19));
    assertEquals(List.of(), ended);
    after(Duration.ofSeconds(1));
    assertEquals(10, ended.size());
  }

  @Test
  void oldestUnauthenticatedConnectionsAreClosedWhenCrowded() {
    register(PLACES);
    after(Duration.ofMillis(100));
    assertEquals(List.of(), cutOff, "they may be sending");
    after(Duration.ofMillis(200));
    assertEquals(PLACES * 3 / 4, cutOff.size());
    assertEquals(0, cutOff.getFirst());
    assertEquals(PLACES / 4, room.size());
    assertTrue(soon.isEmpty());
  }

  @Test
  void heldRequestsGetOneChanceToShowTheirSignature() {
    requestsHeld = true;
    var signed = register(PLACES).getFirst();
    after(Duration.ofMillis(300));
    assertEquals(PLACES * 3 / 4, flushed.size());
    after(Duration.ofMillis(100));
    assertEquals(List.of(), cutOff);
    signed.admit(FIRST);
    after(Duration.ofMillis(300));
    assertEquals(PLACES * 3 / 4 - 1, cutOff.size());
    assertFalse(cutOff.contains(0));
  }

  @Test
  void connectionWithAHeldRequestIsNotIdle() {
    requestsHeld = true;
    var known = register(PLACES - 10);
    known.forEach(place -> place.admit(FIRST));
    known.forEach(TrackedConnection::requestCompleted);
    after(Duration.ofSeconds(10));
    assertEquals(known.size(), flushed.size());
    assertEquals(List.of(), ended);
  }

  @Test
  void silentUnauthenticatedConnectionsAreClosed() {
    var first = register();
    var second = register();
    after(Duration.ofSeconds(15));
    second.dataReceived();
    after(Duration.ofSeconds(10));
    assertEquals(List.of(0), cutOff);
    assertFalse(first.isClosed(), "until it is closed");
    second.admit(FIRST);
    second.requestCompleted();
    after(Duration.ofMinutes(1));
    assertEquals(List.of(0), cutOff);
    assertTrue(later.isEmpty(), "nobody looks while all are known");
  }

  @Test
  void anonymousClientsOfAProxyGetTheirShareWhoeverUsedThemBefore() {
    var shared = register(PLACES * 3 / 4 + 1);
    for (var place : shared) {
      place.by(Route.FORWARDED).admit(FIRST);
      place.requestCompleted();
    }
    shared.subList(0, PLACES * 3 / 4).forEach(place -> place.by(Route.FORWARDED).admit(ANONYMOUS));
    var last = shared.getLast().by(Route.FORWARDED);
    assertThrows(S3Exception.class, () -> last.admit(ANONYMOUS));
    last.admit(FIRST);
  }

  @Test
  void authenticatedConnectionHasPriority() {
    var known = register();
    known.admit(FIRST);
    known.requestCompleted();
    register(PLACES);
    after(Duration.ofSeconds(1));
    assertFalse(cutOff.contains(0));
    assertEquals(List.of(), ended);
  }

  @Test
  void idleAuthenticatedConnectionsAreClosedWhenFull() {
    var busy = register(PLACES / 2);
    busy.forEach(place -> place.admit(FIRST));
    var idle = register(PLACES / 2 - 10);
    idle.forEach(place -> place.admit(FIRST));
    idle.forEach(TrackedConnection::requestCompleted);
    after(Duration.ofSeconds(10));
    assertEquals(PLACES - 20, room.size());
    assertEquals(PLACES / 2, ended.getFirst());
    assertEquals(10, ended.size());
    assertEquals(List.of(), cutOff);
  }

  @Test
  void lastConnectionsAreReservedForHealthChecks() {
    register(PLACES - PLACES / 16).forEach(place -> place.admit(FIRST));
    var oneMore = register();
    var refused = assertThrows(S3Exception.class, () -> oneMore.admit(FIRST));
    assertEquals(S3Error.SlowDown, refused.error());
    int seconds =
        Integer.parseInt(ErrorResponse.of(refused, false, "/", "id").headers().get("Retry-After"));
    assertTrue(seconds >= 8 && seconds <= 15, seconds + " s");
    after(Duration.ofMillis(300));
    assertEquals(List.of(PLACES - PLACES / 16), cutOff, "nor for who stays there");
  }

  @Test
  void anonymousRequestsUseAtMostThreeQuartersOfLimit() {
    register(PLACES * 3 / 4).forEach(place -> place.admit(ANONYMOUS));
    register(PLACES / 8).forEach(place -> place.admit(FIRST));
    var oneMore = register();
    assertThrows(S3Exception.class, () -> oneMore.admit(ANONYMOUS));
    oneMore.admit(FIRST);
  }

  /** Opens connections with long requests until one is refused, whose client then leaves. */
  private List<TrackedConnection> takeAll(Principal caller) {
    var taken = new ArrayList<TrackedConnection>();
    while (true) {
      now++;
      var next = register();
      try {
        next.admit(caller);
        taken.add(next);
      } catch (S3Exception refused) {
        next.closed();
        return taken;
      }
    }
  }

  @Test
  void accountThatIsAloneKeepsAllConnections() {
    var all = takeAll(FIRST);
    after(Duration.ofHours(1));
    assertEquals(UNRESERVED, all.size());
    assertEquals(UNRESERVED, room.size());
    assertTrue(all.stream().noneMatch(TrackedConnection::endsWithResponse));
  }

  @Test
  void largestAccountPaysForAnotherWithItsNextResponseAndLosesNoTransfer() {
    var first = takeAll(FIRST);
    var second = register();
    second.admit(SECOND);
    after(Duration.ofHours(1));
    assertEquals(List.of(), cutOff);

    assertFalse(second.endsWithResponse());
    assertTrue(first.get(7).endsWithResponse());
    assertFalse(first.get(8).endsWithResponse(), "one is enough");
    first.get(7).closed();
    after(Duration.ofMillis(100));
    assertFalse(first.get(8).endsWithResponse());
    assertEquals(List.of(), takeAll(FIRST), "it does not get the place back");
  }

  @Test
  void idleConnectionOfTheLargestAccountPaysFirst() {
    takeAll(FIRST).get(7).requestCompleted();
    register().admit(SECOND);
    after(Duration.ofMillis(300));
    assertEquals(List.of(7), ended);
    assertEquals(UNRESERVED, room.size());
  }

  @Test
  void newestTransfersAreCutOffUntilTheOtherAccountHasHalfAsMany() {
    takeAll(FIRST);
    int second = takeAll(SECOND).size();
    after(Duration.ofSeconds(4));
    assertEquals(List.of(), cutOff, "they may end by themselves");
    for (int round = 0; round < PLACES; round++) {
      after(Duration.ofSeconds(5));
      second += takeAll(SECOND).size();
      assertTrue(room.size() <= PLACES - PLACES / 32, "health checks keep their places");
    }
    int first = UNRESERVED - cutOff.size();
    assertEquals(first / 2.0, second, 1);
    assertEquals(List.of(UNRESERVED - 1, UNRESERVED - 2), cutOff.subList(0, 2));
    assertTrue(cutOff.stream().allMatch(number -> number < UNRESERVED));
    assertEquals(List.of(), takeAll(FIRST));
  }

  @Test
  void growingAccountLeavesALoanForTheNext() {
    takeAll(FIRST);
    takeAll(SECOND);
    assertEquals(1, takeAll(THIRD).size());
  }

  @Test
  void anonymousCallersGetInButCutOffNoTransferAndLeaveRoomForHealthChecks() {
    takeAll(FIRST);
    assertEquals(PLACES / 64, takeAll(ANONYMOUS).size());
    after(Duration.ofHours(1));
    assertEquals(List.of(), cutOff);
  }

  @Test
  void connectionOfAProxyCountsForItsLatestAccount() {
    var shared = takeAll(FIRST);
    shared.forEach(place -> place.by(Route.FORWARDED).admit(SECOND));
    assertEquals(List.of(), takeAll(SECOND));
    assertFalse(takeAll(FIRST).isEmpty());
  }

  @Test
  void anonymousDownloadIsNotSilentUntilItsLastByteIsSent() {
    var sent = new CompletableFuture<Void>();
    var download = register();
    download.admit(ANONYMOUS);
    download.keepUntil(sent);
    download.requestCompleted();
    var neverAdmitted = register();
    neverAdmitted.keepUntil(sent);
    after(Duration.ofHours(1));
    sent.complete(null);
    after(Duration.ofSeconds(19));
    assertEquals(List.of(1), cutOff);
    after(Duration.ofSeconds(1));
    assertEquals(List.of(1, 0), cutOff);
  }

  @Test
  void halfClosedConnectionCountsWhileItDownloads() {
    var sent = new CompletableFuture<Void>();
    var download = register();
    download.admit(ANONYMOUS);
    download.closed();
    download.keepUntil(sent);
    assertEquals(1, room.size());
    sent.complete(null);
    assertEquals(0, room.size());
  }
}
