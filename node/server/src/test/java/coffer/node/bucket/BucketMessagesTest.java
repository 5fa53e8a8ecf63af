package coffer.node.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.ReleasedMessages;
import coffer.node.peer.ReleasedMessages.Message;
import coffer.store.session.Session;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.Collections;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The messages of the buckets' actors between nodes of two releases. */
final class BucketMessagesTest {
  /** Pekko's {@code jackson-cbor}. */
  private static final int SERIALIZER = 33;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private static ActorSystem system;

  @BeforeAll
  static void start() {
    var settings =
        ConfigFactory.parseString("pekko.actor.provider = local")
            .withFallback(ConfigFactory.load());
    system = ActorSystem.create("coffer-zone1-az1", settings);
  }

  @AfterAll
  static void stop() {
    system.terminate();
  }

  @Test
  void releasedMessagesAreReadAndWrittenAsTheyWere() throws IOException {
    var released = ReleasedMessages.of("bucket");
    assertFalse(released.isEmpty());
    for (var message : released) {
      assertKept(message, SerializationExtension.get(system));
    }
  }

  private static void assertKept(Message released, Serialization serialization) throws IOException {
    var read = serialization.deserialize(released.bytes(), SERIALIZER, released.name()).get();
    var serializer = serialization.findSerializerFor(read);
    assertEquals(SERIALIZER, serializer.identifier());
    assertEquals(released.name(), Serializers.manifestFor(serializer, read));
    var cbor = new CBORMapper();
    ReleasedMessages.assertKept(
        released.name(),
        cbor.readTree(released.bytes()),
        cbor.readTree(serialization.serialize(read).get()));
  }

  @Test
  void pageOfTheLongestSessionsFitsIntoAMessage() {
    var names = Collections.nCopies(2, "n".repeat(640));
    var session =
        new Session(
            "i".repeat(20),
            "b".repeat(32),
            "p".repeat(63),
            "a".repeat(12),
            names,
            "DecidedAtUse",
            "aws:kms",
            "k".repeat(160),
            Long.MAX_VALUE,
            Long.MAX_VALUE);
    var page =
        new BucketActor.Listed("id", Collections.nCopies(SessionRecord.PAGE_MAX, session), true, 1);
    var serialization = SerializationExtension.get(system);
    var bytes = serialization.serialize(page).get();

    assertEquals(
        page, serialization.deserialize(bytes, SERIALIZER, page.getClass().getName()).get());
    assertTrue(
        bytes.length
            < system
                .settings()
                .config()
                .getBytes("pekko.remote.artery.advanced.maximum-frame-size"));
  }

  @Test
  void allNodesFindABucketsActorInTheSamePlace() {
    assertEquals("bucket", BucketActor.TYPE.name());
    assertEquals(64, system.settings().config().getInt("pekko.cluster.sharding.number-of-shards"));
  }
}
