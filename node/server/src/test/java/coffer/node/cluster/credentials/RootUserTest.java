package coffer.node.cluster.credentials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.worker.Workers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Rotations among nodes that share a key ring. */
final class RootUserTest {
  private static final Credentials OLD = new Credentials("AKIAOLD", "the old secret");

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final BlockingQueue<Credentials> saved = new LinkedBlockingQueue<>();

  private RootUser node() {
    return new RootUser(
        new RootCredentialsRow(ring, RootKey.copyOf(new byte[RootKey.BYTES])),
        OLD,
        saved::add,
        root ->
            new ConfiguredIdentities(
                List.of(new Account("000000000000", List.of(root), List.of()))),
        new Workers());
  }

  private static boolean accepts(RootUser node, String accessKeyId) {
    return node.identities().accessKey(accessKeyId).isPresent();
  }

  @Test
  void otherNodesFollowAtOnceAndSaveTheSameCredentials() throws InterruptedException {
    try (var asked = node();
        var other = node()) {
      assertTrue(accepts(other, OLD.accessKeyId()));
      var done = assertInstanceOf(Rotation.Done.class, asked.rotate());
      assertTrue(accepts(other, done.accessKeyId()));
      assertFalse(accepts(asked, OLD.accessKeyId()) || accepts(other, OLD.accessKeyId()));
      assertFalse(
          other
              .identities()
              .hasKey(Principal.root("000000000000"), key -> key.secret().equals(OLD.secret())));

      var credentials = saved.remove();
      assertEquals(credentials, saved.poll(1, TimeUnit.MINUTES));
      var row = new String(ring.scan("").getFirst().value(), StandardCharsets.ISO_8859_1);
      assertFalse(row.contains(credentials.secret()));
    }
  }

  @Test
  void withoutAQuorumNothingIsReportedOrSaved() {
    ring.failWrites(new StoreException(Failure.UNAVAILABLE));
    try (var asked = node()) {
      assertInstanceOf(Rotation.Failed.class, asked.rotate());
      assertTrue(accepts(asked, OLD.accessKeyId()) && saved.isEmpty());
    }
  }
}
