package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.Member;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes that a data folder remembers. */
final class PeersFileTest {
  private static final Member FIRST =
      new Member("a1", "zone1-az1", "fd00::1", 7000, "peer-1", Member.State.ACTIVE, "");
  private static final Member SECOND =
      new Member("b2", "zone2-az1", "two", 7000, "peer-2", Member.State.LEAVING, "http://two:9000");

  @TempDir Path folder;

  @Test
  void nodesAreSortedById() {
    var peers = new PeersFile(folder);
    assertEquals(List.of(), peers.read());

    peers.write(List.of(SECOND, FIRST));

    assertEquals(List.of(FIRST, SECOND), peers.read());
  }

  @Test
  void damagedFileIsReadFromItsCopyOrRejected() throws IOException {
    var peers = new PeersFile(folder);
    peers.write(List.of(FIRST));
    var file = folder.resolve("peers");
    Files.writeString(file, Files.readString(file).replace("7000", "7001"));

    assertEquals(List.of(FIRST), peers.read());
    VitalFile.unprotect(file);
    assertThrows(StartException.class, peers::read);
  }
}
