package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCodec.MalformedCallException;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.record.CompletionKeys;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import coffer.node.index.record.Garbage;
import coffer.node.index.record.Judged;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.Samples;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.record.StreamKey;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.node.peer.Member;
import coffer.node.peer.level.Sighting;
import coffer.node.peer.placement.PlacedBlob;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.QuotaUse;
import coffer.store.bucket.Versioning;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.event.Origin;
import coffer.store.event.ReplicationFailure;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.store.replication.Destination;
import coffer.store.replication.Outcome;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IndexCodecTest {
  private static final CallId ID = new CallId(1, 2);
  private static final Checksum CHECKSUM =
      new Checksum(ChecksumAlgorithm.CRC32C, Checksum.Type.FULL_OBJECT, "yZRlqg==");
  private static final Member MEMBER =
      new Member("n1", "zone1-az1", "10.0.0.1", 9100, "peer-1", Member.State.ACTIVE, "http://x");

  private static List<IndexCall> calls() {
    return calls(Samples.bucket("demo--zone1-az1--x-s3", 1));
  }

  private static List<IndexCall> calls(Bucket bucket) {
    var upload = Samples.upload("k", "u", Objects.EtagRule.MD5, Optional.of(CHECKSUM));
    var condition =
        Samples.condition(
            Optional.of("e"), false, OptionalLong.of(7), Optional.of(Samples.NOW.plusNanos(5)));
    var complete =
        new Uploads.Complete(
            bucket,
            upload.upload(),
            List.of(new Uploads.ListedPart(1, "e", Optional.of(CHECKSUM))),
            Optional.empty(),
            OptionalLong.of(5),
            WriteCondition.NONE,
            true);
    return List.of(
        new IndexCall.CreateBucket(bucket),
        new IndexCall.ReplaceBucket(bucket),
        new IndexCall.DeleteBucket(Samples.bucket("general", 2)),
        new IndexCall.Put(bucket, object(), condition),
        new IndexCall.Append(bucket, object(), 5, WriteCondition.NONE),
        new IndexCall.Delete(bucket, "a/ü\u0000", Samples.ifMatch("x"), Optional.empty()),
        new IndexCall.DeleteVersion(
            Samples.bucket("general", 2).withVersioning(Versioning.SUSPENDED),
            "k",
            Optional.of("null"),
            WriteCondition.NONE,
            -7,
            Optional.of(new Judged(3, Samples.NOW, "a=b", Samples.id(9), "null 5")),
            Optional.of(true)),
        new IndexCall.Lock(
            bucket,
            "k",
            Optional.of("v"),
            LockChange.ofRetention(
                Optional.of(new Retention(Retention.Mode.COMPLIANCE, Samples.NOW)), true)),
        new IndexCall.SetAcl(bucket, "k", Optional.empty(), "a FULL_CONTROL:a"),
        new IndexCall.Tag(bucket, "k", Optional.empty(), "a=b"),
        new IndexCall.ImportMarker(
            bucket,
            "k",
            new Provenance("1".repeat(32), true, Instant.EPOCH, "", "null"),
            Optional.of("denied")),
        new IndexCall.NoteReplication(
            bucket,
            Outcome.ofMarker(
                "k",
                "v",
                new Destination("s", "b"),
                Optional.of(new ReplicationFailure("r", "b", Samples.NOW, "Why")),
                List.of("s/b"))),
        new IndexCall.UpdateReplica(
            bucket,
            new ReplicaUpdate(
                "k",
                new Provenance("1".repeat(32), false, Instant.EPOCH, "e", "v").asReplica(),
                "a=b",
                ObjectLock.NONE.withLegalHold(true),
                true,
                Optional.of(7L),
                Optional.of("denied"),
                Optional.empty())),
        new IndexCall.Placed(
            List.of(new PlacedBlob("region", Samples.id(1), List.of("n1", "n2"), 1, 0)),
            new IndexCall.Put(bucket, object(), condition)),
        new IndexCall.Attributed(
            Origin.STORE, new IndexCall.Tag(bucket, "k", Optional.empty(), "")),
        new IndexCall.AddEvent("webhook/a", new byte[] {1}),
        new IndexCall.RemoveEvents("webhook/a", List.of(1L, 2L)),
        new IndexCall.PurgeOutbox("webhook/a", 2),
        new IndexCall.TrimOutbox("webhook/a"),
        new IndexCall.SettleDrops("webhook/a", 3),
        new IndexCall.ReadOutbox("webhook/a", 3, 10),
        new IndexCall.ListOutboxes("webhook/a", 10),
        new IndexCall.Reencrypt(
            bucket,
            "k",
            Optional.of("v"),
            new NewKeys(
                List.of(new byte[] {1}),
                ObjectEncryption.SSE_S3,
                new SealedKey(SealedKey.Purpose.STORE, "arn", Map.of("a", "b"), new byte[] {2}),
                List.of(new byte[] {3})),
            true),
        new IndexCall.ListStreams(StreamOwner.upload(bucket, "k", "u"), 3, Optional.of(5)),
        new IndexCall.ReplaceStreams(
            StreamOwner.version(bucket, "k", "null"),
            new NewStreams(
                Samples.id(1),
                Samples.SEALED,
                ObjectEncryption.SSE_S3,
                Samples.OTHER_SEALED,
                List.of(new NewStreams.Replacement(Samples.id(2), object().extents().getFirst())),
                true)),
        new IndexCall.Rename(
            new Objects.Rename(
                bucket, "a", "b", condition, WriteCondition.NONE, Optional.of("token"))),
        new IndexCall.CreateUpload(bucket, upload),
        new IndexCall.PutPart(bucket, "k", "u", Samples.extent(3, 4, 5, Samples.run(6)), List.of()),
        new IndexCall.CompleteUpload(
            complete,
            "etag",
            Samples.NOW,
            Optional.of(
                new CompletionKeys(
                    Map.of(Samples.id(1), new ChecksumKey(new byte[32])),
                    new ChecksumKey(new byte[32]),
                    new SealedKey(SealedKey.Purpose.OBJECT_KEY, "arn", Map.of(), new byte[3])))),
        new IndexCall.SealChecksums(
            StreamOwner.upload(bucket, "k", "u"),
            List.of(new StreamKey(1, Samples.id(1), Optional.of(new ChecksumKey(new byte[32]))))),
        new IndexCall.SealCompletion(StreamOwner.upload(bucket, "k", "u"), Optional.empty()),
        new IndexCall.NoteSealing(SealingProgress.START.at("bucket", new byte[] {2, 1})),
        new IndexCall.AbortUpload(bucket, "k", "u"),
        new IndexCall.ReplaceBlob(new byte[] {1, 2}, Samples.id(1), Samples.id(2)),
        new IndexCall.Collected(List.of(Samples.id(1), Samples.id(2))),
        new IndexCall.WriteKeyRing(
            List.of(
                new IndexCall.RingWrite("key/1", 0, Optional.of(new byte[] {1})),
                new IndexCall.RingWrite("key/2", 3, Optional.empty()))),
        new IndexCall.WriteJobRows(List.of(new IndexCall.RingWrite("open/1", 2, Optional.empty()))),
        new IndexCall.ListJobRows("open/", "open/1", 5),
        new IndexCall.Announce(MEMBER, Optional.of(3)),
        new IndexCall.NoteLevels(List.of(new Sighting("n1", 2, 3))),
        new IndexCall.StoreGroups(new byte[] {1}),
        new IndexCall.StoreLayouts(
            Map.of("n1", Member.State.LEAVING),
            new byte[] {1},
            List.of(
                new IndexCall.LayoutWrite("region", Optional.of(new byte[] {2})),
                new IndexCall.LayoutWrite("zone/a", Optional.empty()))),
        new IndexCall.Leave("n1"),
        new IndexCall.Stay("n1"),
        new IndexCall.CloseZone(true),
        new IndexCall.Remove("n1", Optional.of(true)),
        new IndexCall.Restore(new byte[] {1, 2}),
        new IndexCall.FindBucket("general"),
        new IndexCall.ListBuckets("000000000000", "after", 10),
        new IndexCall.Find(
            bucket,
            "k",
            Optional.of(true),
            Optional.of("null"),
            Optional.of(true),
            Optional.of(true)),
        new IndexCall.ReadExtents(
            new ExtentQuery(
                StreamOwner.version(bucket, "k", "null"),
                Samples.id(1),
                object().extents().getFirst().sealedKey(),
                new ExtentQuery.Span(1, 20, 3, Long.MAX_VALUE, 4096))),
        new IndexCall.ListVersions(
            new Objects.VersionQuery(bucket, "p", "/", "a", Optional.of("null"), 5)),
        new IndexCall.ListObjects(new Objects.ListQuery(bucket, "p", "/", "a", 5, true)),
        new IndexCall.FindUpload(bucket, "k", "u"),
        new IndexCall.ListParts(bucket, upload.upload(), 1, 2),
        new IndexCall.ListUploads(new Uploads.ListQuery(bucket, "p", "/", "a", "b", 5)),
        new IndexCall.OldestGarbage(9, Instant.EPOCH),
        new IndexCall.CountUse(Optional.empty()),
        new IndexCall.CheckRoom(Samples.bucket("general", 1), 1L << 40),
        new IndexCall.Barrier(Optional.of(new VoterTerm("n1", 7))));
  }

  private static ObjectRecord object() {
    return Samples.object("key", "etag", Samples.extent(1, 2, 3, Samples.inline("abc")));
  }

  private static List<IndexReply> replies() {
    var upload = Samples.upload("k", "u", Objects.EtagRule.OPAQUE, Optional.of(CHECKSUM));
    return List.of(
        new IndexReply.Done(),
        new IndexReply.Applied(17),
        new IndexReply.Flag(true),
        new IndexReply.OneBucket(Optional.of(Samples.bucket("general", 2))),
        new IndexReply.Buckets(List.of(Samples.bucket("general", 2))),
        new IndexReply.SomeBuckets(List.of(Samples.bucket("general", 2)), "objects"),
        new IndexReply.Elsewhere("objects"),
        new IndexReply.Info(Samples.info("k", 5, "e")),
        new IndexReply.Found(Optional.of(object())),
        new IndexReply.Paged(
            new PagedObject(
                object(),
                Samples.id(1),
                object().extents().getFirst().sealedKey(),
                2,
                List.of(1, 3))),
        new IndexReply.ExtentRows(
            List.of(new byte[] {1}), object().extents().getFirst().sealedKey(), true),
        new IndexReply.Stored(Optional.of("0123456789abcdef")),
        new IndexReply.Deleted(new Objects.Deletion(true, Optional.empty(), true)),
        new IndexReply.VersionPage(
            new Objects.VersionListing(
                List.of(
                    new Objects.ListedVersion(
                        "k", "null", true, Samples.NOW, Optional.of(Samples.info("k", 5, "e")))),
                List.of("p/"),
                Optional.of("next"),
                Optional.empty())),
        new IndexReply.ObjectListing(
            new Objects.Listing(
                List.of(Samples.info("k", 5, "e")), List.of("p/"), Optional.of("next"))),
        new IndexReply.OneUpload(Optional.of(upload)),
        new IndexReply.Parts(
            List.of(new Uploads.Part(1, 2, "e", Samples.NOW, Optional.of(CHECKSUM)))),
        new IndexReply.UploadListing(
            new Uploads.Listing(
                List.of(upload.upload()), List.of("p/"), Optional.of("k"), Optional.of("u"))),
        new IndexReply.Uses(Optional.of(Map.of("account", new QuotaUse(1L << 40, 7)))),
        new IndexReply.GarbageRuns(List.of(new Garbage(Samples.id(1), Samples.NOW))),
        new IndexReply.JobRows(List.of(new KeyRing.Row("open/1", 2, new byte[] {3}))),
        new IndexReply.Events(List.of(new IndexReply.NumberedEvent(7, new byte[] {3})), 9),
        new IndexReply.OutboxRows(List.of(new IndexReply.OutboxSums("webhook/a", new byte[] {3}))),
        new IndexReply.Announced("n1"),
        new IndexReply.Streams(
            Optional.of(
                new StreamPage(
                    Samples.id(1),
                    ObjectEncryption.SSE_S3,
                    Samples.SEALED,
                    false,
                    object().extents(),
                    true))),
        new IndexReply.Refused("NoSuchKey", "no", Map.of("Key", "k")));
  }

  @Test
  void halfReencryptedObjectOfTenThousandPartsFitsIntoAReply() {
    var old =
        new SealedKey(
            SealedKey.Purpose.OBJECT_KEY, "old", Map.of("name", "x".repeat(1024)), new byte[1]);
    var extents = new Extent[10_000];
    Arrays.setAll(
        extents,
        at ->
            new Extent(
                at + 1,
                9,
                Samples.id(at),
                at < 32 ? Samples.SEALED : old,
                new byte[61],
                new byte[72],
                Samples.run(at),
                "e",
                Optional.empty(),
                Samples.NOW));
    var sent = new IndexReply.Found(Optional.of(Samples.object("k", "e", extents)));
    var received = (IndexReply.Found) IndexCodec.decodeReply(IndexCodec.encode(sent));
    for (int at = 0; at < extents.length; at++) {
      assertTrue(
          extents[at]
              .sealedKey()
              .sameAs(received.object().orElseThrow().extents().get(at).sealedKey()));
    }
  }

  private static List<String> names(Stream<Class<?>> types) {
    return types.map(Class::getSimpleName).sorted().toList();
  }

  @Test
  void callsRoundTrip() {
    for (var call : calls()) {
      var bytes = IndexCodec.encode(call, Optional.of(ID));
      var sent = IndexCodec.decodeCall(bytes);
      assertEquals(call.getClass(), sent.call().getClass());
      assertEquals(Optional.of(ID), sent.callId());
      assertArrayEquals(bytes, IndexCodec.encode(sent.call(), sent.callId()), call.toString());
    }
    var all =
        Stream.of(IndexCall.Write.class, IndexCall.Read.class)
            .flatMap(kind -> Arrays.<Class<?>>stream(kind.getPermittedSubclasses()));
    assertEquals(names(all), names(calls().stream().map(IndexCall::getClass)));
  }

  @Test
  void onlyCallsThatNeedThemCarryLongDocuments() {
    var bucket =
        Samples.bucket("demo--zone1-az1--x-s3", 1).withLifecycle(Optional.of("x".repeat(50_000)));
    var whole =
        calls(bucket).stream()
            .filter(call -> IndexCodec.encode(call, Optional.of(ID)).length > 50_000)
            .map(call -> call.getClass().getSimpleName());
    assertEquals(
        List.of("CreateBucket", "NoteReplication", "ReplaceBucket"), whole.sorted().toList());
    assertTrue(IndexCodec.encode(new IndexReply.OneBucket(Optional.of(bucket))).length > 50_000);
  }

  @Test
  void repliesRoundTrip() {
    for (var reply : replies()) {
      var bytes = IndexCodec.encode(reply);
      var decoded = IndexCodec.decodeReply(bytes);
      assertEquals(reply.getClass(), decoded.getClass());
      assertArrayEquals(bytes, IndexCodec.encode(decoded), reply.toString());
    }
    assertEquals(
        names(Arrays.stream(IndexReply.class.getPermittedSubclasses())),
        names(replies().stream().map(IndexReply::getClass)));
  }

  @Test
  void conditionsKeepInstants() {
    var call = assertInstanceOf(IndexCall.Put.class, calls().get(3));
    var sent = IndexCodec.decodeCall(IndexCodec.encode(call, Optional.of(ID))).call();
    assertEquals(call.condition(), assertInstanceOf(IndexCall.Put.class, sent).condition());
    assertEquals(call.bucket(), ((IndexCall.Put) sent).bucket());
    assertEquals(call.record().info(), ((IndexCall.Put) sent).record().info());
  }

  @Test
  void objectWithTenThousandPartsRoundTrips() {
    var extents =
        Stream.iterate(1, number -> number + 1)
            .limit(10_000)
            .map(
                number ->
                    Samples.extent(
                        number, number, 5 << 20, Samples.run(number), Optional.of(CHECKSUM)))
            .toList();
    var info = Samples.info("k", 10_000L * (5 << 20), "e");
    var parts =
        extents.stream()
            .map(
                each ->
                    new ObjectInfo.PartInfo(each.partNumber(), each.plainLength(), each.checksum()))
            .collect(Collectors.toList());
    var whole =
        new ObjectInfo(
            info.key(),
            info.size(),
            info.etag(),
            info.lastModified(),
            info.headers(),
            info.encryption(),
            info.checksum(),
            parts);
    var reply = new IndexReply.Found(Optional.of(new ObjectRecord(whole, extents)));
    var decoded = (IndexReply.Found) IndexCodec.decodeReply(IndexCodec.encode(reply));
    assertEquals(whole, decoded.object().orElseThrow().info());
    assertEquals(10_000, decoded.object().get().extents().size());
  }

  @Test
  void unknownFieldsAreIgnored() throws IOException {
    var mapper = new CBORMapper();
    var tree = (ObjectNode) mapper.readTree(IndexCodec.encode(new IndexReply.Flag(true)));
    tree.set("more", JsonNodeFactory.instance.textNode("x"));
    assertEquals(new IndexReply.Flag(true), IndexCodec.decodeReply(mapper.writeValueAsBytes(tree)));
  }

  @Test
  void findWithoutOptionsReturnsWholeObject() throws IOException {
    var mapper = new CBORMapper();
    var find =
        new IndexCall.Find(
            Samples.bucket("general", 2),
            "k",
            Optional.of(true),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    var tree = (ObjectNode) mapper.readTree(IndexCodec.encode(find, Optional.empty()));
    ((ObjectNode) tree.get("call")).remove("infoOnly");
    var sent = IndexCodec.decodeCall(mapper.writeValueAsBytes(tree)).call();
    assertEquals(Optional.empty(), assertInstanceOf(IndexCall.Find.class, sent).infoOnly());
  }

  @Test
  void deleteWithoutAJudgedStateIsUnconditional() throws IOException {
    var mapper = new CBORMapper();
    var bucket = Samples.bucket("general", 2);
    var delete = new IndexCall.Delete(bucket, "k", WriteCondition.NONE, Optional.empty());
    var tree = (ObjectNode) mapper.readTree(IndexCodec.encode(delete, Optional.of(ID)));
    ((ObjectNode) tree.get("call")).remove("judged");
    var sent = IndexCodec.decodeCall(mapper.writeValueAsBytes(tree)).call();
    assertEquals(Optional.empty(), assertInstanceOf(IndexCall.Delete.class, sent).judged());
  }

  @Test
  void malformedBytesAreRejected() {
    var random = new Random(7);
    for (var call : calls()) {
      var good = IndexCodec.encode(call, Optional.of(ID));
      for (var round = 0; round < 300; round++) {
        var bad = Arrays.copyOf(good, round % 3 == 0 ? random.nextInt(good.length) : good.length);
        for (var flips = 0; bad.length > 0 && flips <= round % 4; flips++) {
          bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
        }
        try {
          IndexCodec.decodeCall(bad);
        } catch (MalformedCallException expected) {
          assertEquals(0, expected.getStackTrace().length);
        }
      }
    }
  }

  @Test
  void unknownTypesAndMissingIdsAreRejected() throws IOException {
    var mapper = new CBORMapper();
    for (var json :
        List.of(
            "{\"call\":{\"t\":\"java.lang.String\"}}",
            "{\"call\":{\"t\":\"Leave\",\"nodeId\":\"n\"}}",
            "{\"call\":{\"t\":\"FindBucket\"}}",
            "{\"call\":{\"t\":\"FindBucket\",\"name\":5}}",
            "{\"call\":null}",
            "null",
            "[]")) {
      var bytes =
          mapper.writeValueAsBytes(
              new com.fasterxml.jackson.databind.ObjectMapper().readTree(json));
      assertThrows(MalformedCallException.class, () -> IndexCodec.decodeCall(bytes), json);
    }
    assertThrows(
        MalformedCallException.class,
        () -> IndexCodec.decodeCall(IndexCodec.encode(calls().getFirst(), Optional.empty())));
  }

  @Test
  void errorsRoundTrip() {
    var refusal = new StoreException(Failure.INVALID_PART, "part", Map.of("PartNumber", "3"));
    var reply =
        (IndexReply.Refused)
            IndexCodec.decodeReply(IndexCodec.encode(IndexReply.Refused.of(refusal)));
    assertEquals(Failure.INVALID_PART, reply.exception().failure());
    assertEquals("part", reply.exception().getMessage());
    assertEquals(Map.of("PartNumber", "3"), reply.exception().details());
    assertEquals(
        Failure.INTERNAL,
        new IndexReply.Refused("FromTheFuture", "", Map.of()).exception().failure());
  }
}
