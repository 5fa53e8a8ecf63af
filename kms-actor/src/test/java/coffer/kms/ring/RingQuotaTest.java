package coffer.kms.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.cache.AccountShare;
import coffer.kms.ring.KeyRing.Write;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RingQuotaTest {
  private static final int MIB = 1 << 20;

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final RingQuota quota = new RingQuota(ring, IllegalArgumentException::new);
  private int rows;

  private void add(String account, int bytes) {
    quota.write(List.of(new Write("key/" + account + "/" + rows++, 0, new byte[bytes])));
  }

  /** Adds rows until one is refused, and returns the memory of the account. */
  private long fill(String account) {
    assertThrows(
        IllegalArgumentException.class,
        () -> {
          for (int row = 0; row < 1000; row++) {
            add(account, 10_000);
          }
        });
    return ring.contents().bytes(account);
  }

  private static void assertJustBelow(long limit, long bytes) {
    assertTrue(bytes <= limit && bytes > limit - 11_000, bytes + " bytes of " + limit);
  }

  @Test
  void largeAccountsLeaveRoomForSmallOnes() {
    ring.bytesMax(4 * MIB);
    assertJustBelow(2 * MIB, fill("first"));
    for (var account : List.of("second", "third", "fourth")) {
      long left = 4 * MIB - ring.contents().bytes();
      assertJustBelow(left / 2, fill(account));
    }
    var all = ring.contents();
    assertEquals(
        new AccountShare.Use(4 * MIB, all.bytes(), all.bytes("first")), RingQuota.use(ring));
  }

  @Test
  void fullAccountCanStillChangeWhatItHasWithinItsReserve() {
    ring.bytesMax(4 * MIB);
    fill("first");
    fill("second");
    long full = ring.contents().bytes("first");

    assertThrows(
        IllegalArgumentException.class,
        () -> {
          for (int turn = 0; turn < 1000; turn++) {
            var row = ring.contents().read("key/first/0").orElseThrow();
            quota.write(
                List.of(new Write(row.id(), row.version(), new byte[row.value().length + 1000])));
          }
        });

    assertJustBelow(full + RingQuota.RESERVE_BYTES, ring.contents().bytes("first"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "key/%s/a",
        "key-v2/%s/a",
        "alias/%s/a",
        "grant/%s/a/b",
        "iam/%s/provider/a",
        "iam-holders/arn:aws:iam::%s:user/a",
        "access-point/%s/a",
        "target/queue/%s/a"
      })
  void everyKindOfRowCountsForItsAccount(String id) {
    quota.write(List.of(new Write(id.replace("%s", "first"), 0, new byte[10_000])));
    assertTrue(ring.contents().bytes("first") > 10_000);
  }

  @Test
  void writesUnderWayCount() {
    ring.bytesMax(4 * MIB);
    ring.beforeNextWrite(
        () -> assertThrows(IllegalArgumentException.class, () -> add("second", MIB * 3 / 2)));
    add("first", MIB * 3 / 2);
    add("second", MIB);
    assertEquals(2, ring.scan("key/").size());
  }
}
