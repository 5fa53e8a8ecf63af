package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.store.text.XmlElement;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Quotas on a running server or cluster, set through one of its nodes. */
record QuotaSteps(URI node) {
  private SignedClient client() {
    return SignedClient.of(S3Access.of(PythonScript.clientOf(node)));
  }

  void limitBytes(String bucket, long bytes) {
    var body = "<QuotaConfiguration><Bytes>" + bytes + "</Bytes></QuotaConfiguration>";
    try (var client = client()) {
      client.send(
          "PUT",
          "/" + bucket,
          Map.of("quota", ""),
          Map.of(),
          body.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Writers at all nodes fill a bucket to its last byte and no further. */
  void fillExactly(List<S3Client> clients, String bucket) throws Exception {
    limitBytes(bucket, 20 * 20_000);
    var writes = new ArrayList<Callable<Boolean>>();
    for (int write = 0; write < 48; write++) {
      var s3 = clients.get(write % clients.size());
      var key = "k" + write;
      writes.add(() -> put(s3, bucket, key, 20_000));
    }
    int stored = 0;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var write : threads.invokeAll(writes)) {
        stored += write.get() ? 1 : 0;
      }
    }
    assertEquals(20, stored);
    assertEquals(20, clients.getLast().listObjectsV2(list -> list.bucket(bucket)).keyCount());
    try (var client = client()) {
      var answer = client.send("GET", "/" + bucket, Map.of("quota", "")).text();
      assertTrue(answer.contains("<Use><Bytes>400000</Bytes><Objects>20</Objects>"), answer);
    }
  }

  /**
   * What a new account stores in another zone soon uses up its quota in the zone of this node.
   *
   * @param create makes a directory bucket in the zone of that number; this node's is 1
   */
  void shareAccountQuota(BiFunction<S3Client, Integer, String> create) throws InterruptedException {
    try (var client = client()) {
      var made = client.query("iam", "CreateAccount", Map.of("AccountName", "limited"));
      client.query("iam", "UpdateAccountQuota", Map.of("AccountId", "limited", "Bytes", "1000"));
      try (var s3 = s3(made.child("AccessKey").orElseThrow())) {
        var here = create.apply(s3, 1);
        assertTrue(put(s3, create.apply(s3, 2), "k", 900));
        var end = Instant.now().plusSeconds(60);
        while (!accountBytes(client).equals(Optional.of("900"))) {
          assertTrue(Instant.now().isBefore(end), "the other zone's use has not arrived");
          Thread.sleep(100);
        }
        assertFalse(put(s3, here, "k", 101));
        assertTrue(put(s3, here, "k", 100));
      }
    }
  }

  /** A new account is refused for its rate limit, and then for being suspended. */
  void refuseAnAccount() {
    try (var client = client()) {
      var made = client.query("iam", "CreateAccount", Map.of("AccountName", "refused"));
      client.query(
          "iam", "UpdateAccountLimit", Map.of("AccountId", "refused", "RequestsPerSecond", "1"));
      try (var s3 = s3(made.child("AccessKey").orElseThrow());
          var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        IntStream.range(0, 4)
            .mapToObj(_ -> CompletableFuture.runAsync(s3::listBuckets, threads))
            .toList()
            .forEach(call -> call.exceptionally(_ -> null).join());
        client.query("iam", "SuspendAccount", Map.of("AccountId", "refused"));
        var refusal = assertThrows(S3Exception.class, s3::listBuckets);
        assertEquals("AccountProblem", refusal.awsErrorDetails().errorCode());
      }
    }
  }

  private S3Client s3(XmlElement key) {
    var credentials =
        AwsBasicCredentials.create(
            key.childText("AccessKeyId").orElseThrow(),
            key.childText("SecretAccessKey").orElseThrow());
    return S3Client.builder()
        .endpointOverride(node)
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StaticCredentialsProvider.create(credentials))
        .build();
  }

  private static Optional<String> accountBytes(SignedClient client) {
    return client
        .query("iam", "GetAccount", Map.of("AccountId", "limited"))
        .child("Account")
        .flatMap(account -> account.child("Use"))
        .flatMap(use -> use.childText("Bytes"));
  }

  /** False if a quota refuses it. */
  private static boolean put(S3Client s3, String bucket, String key, int bytes) {
    try {
      s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(new byte[bytes]));
      return true;
    } catch (S3Exception refused) {
      assertEquals("QuotaExceeded", refused.awsErrorDetails().errorCode(), refused::getMessage);
      return false;
    }
  }
}
