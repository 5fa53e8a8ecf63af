package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import coffer.logfile.Rotation;
import coffer.node.config.AccessLogSettings;
import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.config.RootCredentials;
import coffer.node.start.Node;
import coffer.store.acl.ObjectOwnership;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.ConfiguredIdentities.User;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Written for release 0.3.0. */
final class ProgramFor030 {
  private ProgramFor030() {}

  static void run(Path data) throws Exception {
    var key = new Credentials("AKIDTENANT", "a-secret-of-the-tenant");
    var user =
        new User("alice", List.of(new Credentials("AKIDALICE", "a-secret-of-alice")), List.of());
    var tenant = new Account("111111111111", List.of(key), List.of(user));
    var rotation = new Rotation(1 << 20, Duration.ofHours(1), 3);
    var settings = settings(data, List.of(tenant), rotation);

    List<Account> accounts = settings.accounts();
    List<Credentials> keys = accounts.getFirst().rootKeys();
    assertEquals(List.of(tenant), accounts);
    assertEquals(List.of(key), keys);
    Rotation audit = settings.audit();
    assertEquals(rotation, audit);
    assertEquals(rotation, settings.accessLog().orElseThrow().rotation());
    ObjectOwnership ownership = settings.newBucketOwnership();
    assertSame(ObjectOwnership.OBJECT_WRITER, ownership);

    Node.Started started = Node.start(settings, Clock.systemUTC(), () -> {});
    try (Node node = started.node()) {
      RootCredentials generated = started.rootCredentials().orElseThrow();
      Credentials root = generated.credentials();
      assertEquals(new RootCredentials(root, data.resolve("root-credentials"), true), generated);
      Optional<Credentials> saved = RootCredentials.saved(node.folder());
      assertEquals(Optional.of(root), saved);
      for (Credentials owner : List.of(root, key)) {
        var client = new BucketOwner(started.port(), owner.accessKeyId(), owner.secret());
        assertEquals("ObjectWriter", client.ownershipOfNewBucket());
      }
    }
  }

  private static NodeSettings settings(Path data, List<Account> accounts, Rotation rotation) {
    NodeOptions options = NodeOptions.parse("--data", data.toString(), "--port", "0");
    NodeSettings usual = NodeSettings.of(options, Map.of());
    Optional<Credentials> generate = Optional.empty();
    return new NodeSettings(
        usual.data(),
        usual.host(),
        usual.port(),
        usual.zone(),
        usual.region(),
        usual.tls(),
        usual.domains(),
        usual.account(),
        generate,
        usual.rootKey(),
        usual.s3(),
        accounts,
        usual.lifecycle(),
        rotation,
        Optional.of(new AccessLogSettings(data, rotation)),
        usual.metricsBuckets(),
        usual.fileSystems(),
        usual.indexCache(),
        usual.strictSessions(),
        usual.newBucketsUnblocked(),
        ObjectOwnership.OBJECT_WRITER,
        usual.cluster(),
        usual.store(),
        usual.clients(),
        usual.upkeep(),
        usual.drives());
  }
}
