package coffer.http.observe.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.observe.delivery.DeliveredObjects;
import coffer.http.observe.inventory.InventoryReport.Limits;
import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.kms.ring.MemoryKeyRing;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.worker.CrashCounts;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports about a bucket of four pages, with a file for each page. */
final class InventoryRunTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("inventory");
  private static final Limits SMALL = new Limits(1, Long.MAX_VALUE, 10);
  private static final List<String> KEYS =
      IntStream.range(10_000, 13_500).mapToObj(Integer::toString).toList();
  private static final String POLICY =
      """
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:PutObject",
       "Principal": {"Service": "s3.amazonaws.com"}, "Resource": "arn:aws:s3:::reports/*"}]}\
      """;

  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final Map<String, byte[]> stored = new ConcurrentSkipListMap<>();
  private final List<String> pages = new CopyOnWriteArrayList<>();
  private final Set<File> noted = new CopyOnWriteArraySet<>();
  @TempDir Path crashes;
  private int pagesWhileLeading = Integer.MAX_VALUE;
  private ObjectEncryption encryption = ObjectEncryption.SSE_S3;

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @BeforeEach
  void order() {
    buckets.put(Samples.bucket("reports").withPolicy(Optional.of(POLICY)));
    order("Daily");
  }

  private void order(String frequency) {
    order(frequency, "");
  }

  private void order(String frequency, String fields) {
    var xml =
        """
        <InventoryConfiguration><Id>all</Id><IsEnabled>true</IsEnabled><Destination>
        <S3BucketDestination><Bucket>arn:aws:s3:::reports</Bucket><Format>CSV</Format>
        </S3BucketDestination></Destination><Schedule><Frequency>%s</Frequency></Schedule>
        <IncludedObjectVersions>Current</IncludedObjectVersions>%s</InventoryConfiguration>
        """
            .formatted(frequency, fields);
    var all = List.of(InventoryConfiguration.read(xml.getBytes(UTF_8)));
    buckets.put(
        Samples.bucket("source")
            .withDocument(InventoryConfiguration.NAME, InventoryConfiguration.document(all)));
  }

  /** Runs on a node that has just started. */
  private void run(Limits limits, Instant now) {
    var objects = objects();
    pages.clear();
    new InventoryRun(
            buckets,
            objects,
            new DeliveredObjects(objects, new EncryptionDecider(new FakeKeys())),
            () -> Set.of(Samples.ACCOUNT),
            bucket -> pages.size() < pagesWhileLeading,
            Optional.of(ring),
            new CrashCounts(crashes, Clock.systemUTC()),
            limits)
        .run(now);
  }

  private void cutShort() {
    pagesWhileLeading = 2;
    run(SMALL, Samples.NOW);
    pagesWhileLeading = Integer.MAX_VALUE;
    assertEquals(2, stored.size());
    assertEquals(List.of(), manifests());
  }

  private List<String> manifests() {
    return stored.keySet().stream().filter(key -> key.endsWith("manifest.json")).toList();
  }

  private List<String> rows(int files) throws IOException {
    assertEquals(1, manifests().size());
    var named = new ObjectMapper().readTree(stored.get(manifests().getFirst())).get("files");
    var rows = new ArrayList<String>();
    for (var file : named) {
      var bytes = new ByteArrayInputStream(stored.get(file.get("key").asText()));
      rows.addAll(new String(new GZIPInputStream(bytes).readAllBytes(), UTF_8).lines().toList());
    }
    assertEquals(files, named.size());
    return rows;
  }

  private void assertWhole(int files) throws IOException {
    assertEquals(KEYS.stream().map(key -> "\"source\",\"" + key + "\"").toList(), rows(files));
    assertEquals(List.of(), ring.scan("progress/"));
  }

  @Test
  void reportGoesOnAfterItsLastFile() throws IOException {
    cutShort();
    run(SMALL, Samples.NOW.plusSeconds(3600));
    assertEquals(List.of("11999", "12999"), pages);
    assertWhole(4);
    assertEquals(List.of("source/all/2026-01-01T00-00Z/manifest.json"), manifests());
  }

  @Test
  void reportThatEndedTheNodeIsSkippedUntilItsConfigurationChanges() throws IOException {
    cutShort();
    assertEquals(List.of(), List.of(crashes.toFile().list()));
    Files.write(noted.iterator().next().toPath(), new byte[CrashCounts.CRASHES_MAX]);
    run(SMALL, Samples.NOW);
    assertEquals(List.of(), pages);

    order("Weekly");
    run(SMALL, Samples.NOW.plusSeconds(3600));
    assertWhole(4);
  }

  @Test
  void partsAreFoundWhereTheEtagDoesNotShowThem() throws IOException {
    encryption = ObjectEncryption.kms(FakeKeys.KEY_ARN, false);
    order("Daily", "<OptionalFields><Field>IsMultipartUploaded</Field></OptionalFields>");
    run(SMALL, Samples.NOW);
    assertEquals(
        List.of("\"source\",\"10000\",\"true\"", "\"source\",\"10001\",\"false\""),
        rows(4).subList(0, 2));
  }

  @Test
  void changedConfigurationBeginsAnew() throws IOException {
    cutShort();
    order("Weekly");
    run(SMALL, Samples.NOW);
    assertEquals(4, pages.size());
    assertWhole(4);
  }

  @Test
  void oldDraftIsGivenUp() throws IOException {
    cutShort();
    run(SMALL, Samples.NOW.plus(Duration.ofDays(8)));
    assertEquals(4, pages.size());
    assertWhole(4);
  }

  @Test
  void reportThatLostAFileIsNotAnnounced() throws IOException {
    cutShort();
    stored.remove(stored.keySet().iterator().next());
    run(SMALL, Samples.NOW);
    assertEquals(List.of(), manifests());
    run(SMALL, Samples.NOW);
    assertWhole(4);
  }

  @Test
  void draftGoesWithItsBucket() {
    cutShort();
    buckets.delete(buckets.get("source"));
    run(SMALL, Samples.NOW);
    assertEquals(List.of(), ring.scan("progress/"));
  }

  @Test
  void fileEndsAtItsLimitOfBytes() throws IOException {
    run(new Limits(1000, 20_000, 10), Samples.NOW);
    assertWhole(2);
  }

  @Test
  void reportOfTooManyFilesIsNotAnnounced() {
    run(new Limits(1, Long.MAX_VALUE, 3), Samples.NOW);
    assertEquals(3, stored.size());
    assertEquals(List.of(), manifests());
  }

  private Objects objects() {
    return (Objects)
        Proxy.newProxyInstance(
            Objects.class.getClassLoader(),
            new Class<?>[] {Objects.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "list" -> completedFuture(list((Objects.ListQuery) arguments[0]));
                  case "find" -> completedFuture(Optional.of(handle((String) arguments[1])));
                  case "put" -> put((Objects.Put) arguments[0]);
                  case "info" ->
                      completedFuture(
                          Optional.ofNullable(stored.get((String) arguments[1]))
                              .map(bytes -> info((String) arguments[1], bytes.length)));
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  /** The first key has 10,000 parts, which cannot be listed. */
  private Object handle(String key) {
    return Proxy.newProxyInstance(
        Objects.class.getClassLoader(),
        new Class<?>[] {Objects.Handle.class},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "info" -> info(key, 1);
              case "partCount" -> key.equals(KEYS.getFirst()) ? 10_000 : 0;
              case "part" ->
                  completedFuture(
                      new Objects.PlacedPart(
                          0, new ObjectInfo.PartInfo(10_000, 1, Optional.empty())));
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  private Objects.Listing list(Objects.ListQuery query) {
    if (query.bucket().name().equals("reports")) {
      return new Objects.Listing(List.of(), List.of(), Optional.empty());
    }
    pages.add(query.after());
    noted.addAll(List.of(crashes.toFile().listFiles()));
    var keys =
        KEYS.stream().filter(key -> key.compareTo(query.after()) > 0).limit(query.limit()).toList();
    return new Objects.Listing(
        keys.stream().map(key -> info(key, 1)).toList(),
        List.of(),
        Optional.of(keys.getLast()).filter(last -> !last.equals(KEYS.getLast())));
  }

  private CompletionStage<ObjectInfo> put(Objects.Put put) {
    return put.body()
        .bytes()
        .runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM)
        .thenApply(
            bytes -> {
              stored.put(put.key(), bytes.toArray());
              return info(put.key(), bytes.size());
            });
  }

  private ObjectInfo info(String key, long size) {
    return new ObjectInfo(
        key, size, "e", Samples.NOW, Map.of(), encryption, Optional.empty(), List.of());
  }
}
