package coffer.node.folder.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.KeySplit;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.node.folder.mirror.KeyShareKeeper.Plan;
import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.runtime.Folders;
import coffer.reader.ShareReader;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class KeySharesTest {
  private static final String STORE = "0123456789abcdef0123456789abcdef";

  @TempDir Path root;
  private final RootKey key = RootKeyRotation.generate();
  private final KeyShares shares = new KeyShares(STORE, Duration.ofSeconds(30));

  @BeforeEach
  void createDrives() throws IOException {
    for (int number = 0; number < 6; number++) {
      Files.createDirectories(drive(number).resolve("chunks"));
    }
  }

  private Path drive(int number) {
    return root.resolve("d" + number);
  }

  private Path file(int number) {
    return drive(number).resolve(KeyShareFile.NAME);
  }

  private List<Path> drives(int... numbers) {
    return IntStream.of(numbers).mapToObj(this::drive).toList();
  }

  private boolean give(int... numbers) {
    return shares.giving(key, drives(numbers)).isPresent();
  }

  private long generation(int number) throws IOException {
    return KeyShareFile.on(drive(number)).orElseThrow().shares().getFirst().generation();
  }

  /**
   * Runs a keeper, and returns whether it finds the key at risk.
   *
   * @param uses a letter for each drive: Serving, Leaving, Drained or Out
   */
  private boolean keep(String uses, boolean sole, int dataShards) {
    var drives = new ArrayList<MirrorDrive>();
    for (int at = 0; at < uses.length(); at++) {
      drives.add(
          new MirrorDrive(drive(at), at == 0, Use.values()["SLDO".indexOf(uses.charAt(at))]));
    }
    var plan = new Plan(drives, sole, dataShards);
    try (var keeper = KeyShareKeeper.start(STORE, key, () -> plan, new Workers())) {
      return keeper.isKeyAtRisk();
    }
  }

  /** Joins what the drives hold, whatever their files say about thresholds and generations. */
  private boolean thiefGetsTheKey(int... numbers) throws IOException {
    var loot = new HashMap<Integer, byte[]>();
    for (int number : numbers) {
      var share = KeyShareFile.on(drive(number)).orElseThrow().shares().getLast();
      loot.put(share.number(), share.value());
    }
    return KeySplit.join(loot).recognition().equals(key.recognition());
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 2", "3, 2, 2", "4, 2, 2", "5, 3, 3", "6, 4, 4"})
  void exactlyTheSetsThatRebuildLargeObjectsGiveTheKey(int count, int dataShards, int needed)
      throws IOException {
    assertFalse(keep("S".repeat(count), true, dataShards));
    for (int set = 1; set < 1 << count; set++) {
      int bits = set;
      var numbers = IntStream.range(0, count).filter(at -> (bits >> at & 1) == 1).toArray();
      assertEquals(numbers.length >= needed, give(numbers));
      assertEquals(numbers.length >= needed, thiefGetsTheKey(numbers));
      assertEquals(
          Optional.of(key.recognition()).filter(_ -> numbers.length >= needed),
          ShareReader.keyOn(drives(numbers)).map(read -> RootKey.copyOf(read).recognition()));
    }
  }

  @Test
  void drivesThatLeaveAtDifferentTimesDoNotAddUp() throws IOException {
    keep("SSSS", true, 2);
    keep("SSSO", true, 2);
    keep("SSOO", true, 2);

    assertFalse(thiefGetsTheKey(2, 3) || thiefGetsTheKey(0, 3) || thiefGetsTheKey(0, 2));
    assertTrue(give(0, 1));
    assertEquals(1, Generation.among(shares.read(drives(0, 1)).values()).size());
  }

  @Test
  void sharesStayUntilTheDrivesOrTheCodeChange() throws IOException {
    keep("SSSSSS", true, 2);
    long first = generation(0);
    keep("SSSSSS", true, 2);
    assertEquals(first, generation(0));

    keep("SSSSSS", true, 4);
    assertFalse(thiefGetsTheKey(0, 1, 2));
    assertTrue(give(2, 3, 4, 5));
  }

  @Test
  void tooFewDrivesKeepTheirSharesForTheReturnOfTheOthers() {
    keep("SS", true, 1);
    assertTrue(keep("SO", true, 1));
    assertTrue(give(0, 1));
    assertFalse(keep("SS", true, 1));
  }

  @Test
  void driveThatIsRemovedInOrderLosesItsShare() {
    keep("SSS", true, 2);
    keep("SSL", true, 1);
    assertFalse(Files.exists(file(2)));
    keep("SLD", true, 1);
    assertTrue(give(0, 1));
    assertFalse(keep("SDD", true, 1));
    assertFalse(Files.exists(file(0)) || Files.exists(file(1)));
  }

  @Test
  void secondNodeOrAnotherSourceEndsTheShares() {
    keep("SSS", true, 2);
    assertFalse(keep("SSO", false, 2));
    assertFalse(Files.exists(file(0)) || Files.exists(file(1)));
    keep("SSS", false, 2);
    assertFalse(Files.exists(file(2)));
  }

  @Test
  void shareOfAnotherStoreAtTheOldPathOfADriveStays() {
    var other = new KeyShares("f".repeat(32), Duration.ofSeconds(30));
    other.spread(key, drives(2, 3), 2);
    keep("SSD", true, 1);
    assertTrue(other.giving(key, drives(2, 3)).isPresent());
  }

  /** An empty mount point takes no share, which ends each renewal after its first step. */
  @Test
  void renewalThatIsCutShortAgainAndAgainLeavesTheOldGeneration() throws IOException {
    keep("SSS", true, 3);
    // The kept generation may be in either slot.
    KeyShareFile.write(drive(1), 0, Generation.split(STORE, key, 3, 3).shares().getFirst());
    Folders.delete(drive(3).resolve("chunks"));
    for (int attempt = 0; attempt < 3; attempt++) {
      assertFalse(shares.spread(key, drives(0, 1, 2, 3), 4));
      assertTrue(give(0, 1, 2));
    }
    assertFalse(Files.exists(file(3)));
  }

  @Test
  void damageIsToleratedAndMended() throws IOException {
    keep("SSSS", true, 2);
    long first = generation(0);
    var bytes = Files.readAllBytes(file(0));
    bytes[70] ^= 1;
    Files.write(file(0), bytes);
    Files.write(file(1), new byte[10]);
    var real = KeyShareFile.on(drive(2)).orElseThrow().shares().getFirst();
    var wrong = new KeyShare(STORE, real.key(), first, 2, 4, real.number(), new byte[32]);
    KeyShareFile.write(drive(2), 0, wrong);
    KeyShareFile.write(drive(2), 1, wrong);

    assertTrue(give(0, 1, 2, 3));
    assertFalse(give(0, 1, 2));
    keep("SSSS", true, 2);
    assertNotEquals(first, generation(0));
    assertTrue(give(1, 2));
  }

  @Test
  void sharesOfAReplacedKeyGoEvenIfNoNewOnesCanBeMade() {
    shares.spread(RootKeyRotation.generate(), drives(0, 1), 2);
    assertTrue(keep("SO", true, 1));
    assertFalse(Files.exists(file(0)));
  }
}
