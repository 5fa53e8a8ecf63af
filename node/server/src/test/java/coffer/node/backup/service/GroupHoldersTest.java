package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A backup through the node {@code a}, which has no replica of the group {@code objects}. */
final class GroupHoldersTest implements Members, FakePeerCalls {
  private static final byte[] CALL = {};
  private static final Group OBJECTS = new Group("objects", new Scope.Region(), Set.of("c", "d"));

  private final Set<String> down = new HashSet<>();
  private final Set<String> silent = new HashSet<>();
  private final List<String> asked = new ArrayList<>();
  private final GroupHolders groups =
      new GroupHolders(this::directory, "a", Optional.of(new BackupService.Others(this, this)));

  private GroupDirectory directory() {
    return new GroupDirectory(
        Stream.concat(GroupDirectory.of(all()).groups().stream(), Stream.of(OBJECTS)).toList());
  }

  @Override
  public Member self() {
    return all().getFirst();
  }

  @Override
  public List<Member> all() {
    return Stream.of("a", "b", "c", "d")
        .map(id -> new Member(id, "z", "h", 1, id, Member.State.ACTIVE, ""))
        .toList();
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    asked.add(to.nodeId());
    return down.contains(to.nodeId())
        ? CompletableFuture.failedStage(new PeerException.Unreached("down"))
        : CompletableFuture.completedStage(body);
  }

  @Override
  public boolean reachable(Member member) {
    return !silent.contains(member.nodeId());
  }

  @Test
  void silentHolderIsAskedOnlyIfAllAreSilent() throws IOException {
    silent.add("c");
    groups.forward(CALL, "", "objects");
    silent.add("d");
    groups.forward(CALL, "", "objects");
    assertEquals(List.of("d", "c"), asked);
  }

  @Test
  void backupCoversEveryListedGroup() throws IOException {
    assertEquals(List.of("zone/z", "objects", "region"), groups.inOrderOfSaving());
    assertEquals(new Scope.Region(), groups.scope("objects"));
    assertThrows(IOException.class, () -> groups.scope("zone/other"));
    assertEquals(Map.of("objects", "region"), groups.otherGroups());
  }

  @Test
  void wholeStoreIsNotRestoredIntoTheRegionsGroup() throws IOException {
    groups.requireOpen("objects");
    groups.requireOpen("zone/z");
    assertThrows(IOException.class, () -> groups.requireOpen("region"));
  }

  @Test
  void silentGroupFailsTheBackupAlthoughOtherNodesOfItsScopeAnswer() {
    down.addAll(OBJECTS.holders());
    var refusal = assertThrows(IOException.class, () -> groups.forward(CALL, "job", "objects"));
    assertTrue(refusal.toString().contains("no node of objects answers"), refusal.toString());
    assertEquals(List.of("c", "d"), asked);
  }

  @Test
  void jobStaysWithTheHolderThatSavedTheGroup() throws IOException {
    down.add("c");
    groups.forward(CALL, "job", "objects");
    down.clear();
    groups.forward(CALL, "job", "objects");
    groups.release("job");
    groups.forward(CALL, "job", "objects");
    assertEquals(List.of("c", "d", "d", "c"), asked);
  }
}
