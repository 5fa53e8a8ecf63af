package coffer.kms.operation;

import static coffer.kms.operation.KmsFixture.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.key.Tag;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.KeyTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The work and the memory of KMS in an account that holds much. */
final class LargeKeyRingTest {
  private final KmsFixture kms = new KmsFixture();

  @Test
  void noOperationReadsTheRowsBeyondItsPage() {
    for (var kind : List.of("key/", "alias/")) {
      kms.ring.write(List.of(new Write(kind + ACCOUNT + "/zz", 0, new byte[] {9})));
    }
    var key = kms.key();
    kms.call(new CreateAlias.Request("alias/a", key));
    kms.call(new CreateAlias.Request("alias/b", kms.externalKey(null, null)));
    ListKeys.Response keys = kms.call(new ListKeys.Request(1, null));
    assertEquals(1, keys.keys().size());
    assertThrows(
        RuntimeException.class, () -> kms.call(new ListKeys.Request(5, keys.nextMarker())));
    for (var keyId : new String[] {null, key}) {
      ListAliases.Response aliases = kms.call(new ListAliases.Request(keyId, 1, null));
      assertEquals("alias/a", aliases.aliases().getFirst().aliasName());
      assertEquals(keyId == null, aliases.truncated());
    }
  }

  @Test
  void scheduledWorkReadsOnlyTheKeysThatAreDue() {
    kms.key();
    var doomed = kms.key();
    kms.scheduleDeletion(doomed);
    var table = new KeyTable(kms.ring);
    var end =
        Instant.ofEpochMilli(
            table.allKeys().stream()
                .flatMap(key -> Stream.ofNullable(key.value().deletionMillis()))
                .findFirst()
                .orElseThrow());
    assertEquals(table.keysDueAt(end).size(), table.keysPendingDeletion().size());
    assertEquals(List.of(), table.keysDueAt(end.minusMillis(1)));
    assertEquals(
        List.of(doomed), table.keysDueAt(end).stream().map(key -> key.value().arn()).toList());
  }

  @Test
  void anAccountAboveItsQuotaCanOnlyChangeWhatItHas() {
    var key = kms.key();
    kms.call(new CreateAlias.Request("alias/a", key));
    kms.call(new UpdateKeyDescription.Request(key, "long"));
    kms.ring.bytesMax(2);
    kms.rotate(key);
    kms.call(new TagResource.Request(key, List.of(new Tag("k", "v"))));
    kms.allowOrDeny(
        key,
        "{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"kms:Sign\",\"Resource\":\"*\"}");
    List<Executable> growing =
        List.of(kms::key, () -> kms.call(new CreateAlias.Request("alias/b", key)));
    for (var call : growing) {
      assertEquals(Code.LimitExceededException, assertThrows(KmsException.class, call).code());
    }
    kms.call(new UpdateKeyDescription.Request(key, ""));
    kms.disable(key);
    kms.scheduleDeletion(key);
    var later = kms.clock.instant().plus(Duration.ofDays(8));
    assertEquals(1, kms.service.deadlines().deleteDue(later).toCompletableFuture().join());
    assertEquals(0, kms.ring.contents().bytes());
  }
}
