package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.KeyMetadata;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Tests of the keys, queues and buckets that a configuration declares. */
final class DeclarationsIT {
  static final String EVERYTHING =
      """
      kms-keys = [
        { alias = alias/orders, description = Orders, rotation-days = 180 }
        { alias = alias/receipts, spec = ECC_NIST_P256, usage = SIGN_VERIFY }
      ]
      queues = [{ name = events, attributes { VisibilityTimeout = 60, DelaySeconds = 0 } }]
      buckets = [
        { name = cache--zone1-az1--x-s3, encryption.key = alias/orders }
        {
          name = orders
          versioning = true
          encryption { key = alias/orders, bucket-key = true }
          lifecycle.Rules = [{ Status = Enabled, Filter.Prefix = tmp/, Expiration.Days = 7 }]
          notifications.QueueConfigurations = [{
            QueueArn = "arn:aws:sqs:us-east-1:000000000000:events"
            Events = ["s3:ObjectCreated:*"]
            Filter.Key.FilterRules = [{ Name = prefix, Value = new/ }]
          }]
          block-public-access = false
          policy {
            Version = "2012-10-17"
            Statement = [{
              Effect = Allow, Principal = "*", Action = "s3:GetObject"
              Resource = "arn:aws:s3:::orders/public/*"
            }]
          }
        }
      ]
      """;

  private static final Logger LOG =
      (Logger) LoggerFactory.getLogger("coffer.node.start.NodeDeclarations");

  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  @TempDir private Path folder;

  @BeforeEach
  void listen() {
    logged.start();
    LOG.addAppender(logged);
  }

  @AfterEach
  void stopListening() {
    LOG.detachAppender(logged);
  }

  private String declare(String text) throws IOException {
    return Files.writeString(folder.resolve("coffer.conf"), text).toString();
  }

  /** Restarts a node with other declarations, and returns its warnings from their lines on. */
  private List<String> restart(StartedServer node, String text) throws Exception {
    declare(text);
    logged.list.clear();
    node.restart();
    return logged.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains(folder.toString()))
        .map(line -> line.substring(line.indexOf("line ")))
        .toList();
  }

  private static KeyMetadata key(KmsClient kms, String alias) {
    return kms.describeKey(request -> request.keyId(alias)).keyMetadata();
  }

  private static String keyOfNewObject(S3Client s3, String bucket) {
    return s3.putObject(request -> request.bucket(bucket).key("new/1"), RequestBody.fromString("1"))
        .ssekmsKeyId();
  }

  private static int days(S3Client s3, String bucket) {
    var rules = s3.getBucketLifecycleConfiguration(request -> request.bucket(bucket)).rules();
    return rules.getFirst().expiration().days();
  }

  private static String versioning(S3Client s3, String bucket) {
    return s3.getBucketVersioning(request -> request.bucket(bucket)).statusAsString();
  }

  private static SqsClient sqs(StartedServer node) {
    return SqsClient.builder()
        .endpointOverride(node.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StartedServer.credentials())
        .build();
  }

  static void assertEverything(StartedServer node) {
    try (var s3 = node.s3();
        var kms = node.kms();
        var sqs = sqs(node)) {
      var key = key(kms, "alias/orders");
      assertEquals(2, kms.listKeys().keys().size());
      assertEquals("Orders", key.description());
      assertEquals(
          180, kms.getKeyRotationStatus(asked -> asked.keyId(key.arn())).rotationPeriodInDays());
      assertEquals("SIGN_VERIFY", key(kms, "alias/receipts").keyUsageAsString());
      assertEquals(key.arn(), keyOfNewObject(s3, "orders"));
      assertEquals(key.arn(), keyOfNewObject(s3, "cache--zone1-az1--x-s3"));
      assertEquals("Enabled", versioning(s3, "orders"));
      assertEquals(7, days(s3, "orders"));
      assertTrue(
          s3.getBucketPolicyStatus(asked -> asked.bucket("orders")).policyStatus().isPublic());
      var rules = s3.getBucketNotificationConfiguration(asked -> asked.bucket("orders"));
      assertEquals(1, rules.queueConfigurations().size());
      var url = sqs.getQueueUrl(asked -> asked.queueName("events")).queueUrl();
      var timeout = QueueAttributeName.VISIBILITY_TIMEOUT;
      assertEquals(
          Map.of(timeout, "60"),
          sqs.getQueueAttributes(asked -> asked.queueUrl(url).attributeNames(timeout))
              .attributes());
    }
  }

  @Test
  void everythingExistsAfterTheStartAndARestartChangesNothing() throws Exception {
    var variable = Map.of("COFFER_BUCKETS", "plain, orders");
    try (var node = StartedServer.embeddedWith(variable, "--config", declare(EVERYTHING));
        var s3 = node.s3()) {
      assertEverything(node);
      var names = s3.listBuckets().buckets().stream().map(Bucket::name).toList();
      assertEquals(List.of("orders", "plain"), names);
      var before = s3.getBucketLifecycleConfiguration(asked -> asked.bucket("orders")).rules();

      assertEquals(List.of(), restart(node, "\n" + EVERYTHING));
      // The rule would get another ID from each PUT.
      assertEquals(
          before, s3.getBucketLifecycleConfiguration(asked -> asked.bucket("orders")).rules());
      assertTrue(
          Files.readString(node.data().resolve("audit.log")).contains("coffer-declarations"));
    }
  }

  @Test
  void aChangedDeclarationAppliesButALaterChangeStays() throws Exception {
    var text =
        """
        buckets = [{
          name = %s
          versioning = true
          lifecycle.Rules = [{ ID = all, Status = Enabled, Filter {}, Expiration.Days = %d }]
        }]
        """;
    try (var node = StartedServer.embedded("--config", declare(text.formatted("logs", 7)));
        var s3 = node.s3()) {
      s3.putBucketVersioning(
          asked -> asked.bucket("logs").versioningConfiguration(to -> to.status("Suspended")));
      assertEquals(
          List.of(
              "line 3: bucket logs: versioning differs from the declaration and is kept, because it"
                  + " was changed through the API"),
          restart(node, text.formatted("logs", 30)));
      assertEquals("Suspended", versioning(s3, "logs"));
      assertEquals(30, days(s3, "logs"));

      assertEquals(List.of(), restart(node, "buckets = [{ name = logs, lifecycle = none }]"));
      assertThrows(S3Exception.class, () -> days(s3, "logs"));

      // A rule must not expire the objects of a bucket that merely has the declared name.
      s3.createBucket(asked -> asked.bucket("older"));
      assertEquals(2, restart(node, text.formatted("older", 1)).size());
      assertThrows(S3Exception.class, () -> days(s3, "older"));
      assertEquals(2, s3.listBuckets().buckets().size());
    }
  }

  @Test
  void removedSettingsAreResetUnlessTheyWereChangedThroughTheApi() throws Exception {
    var policies =
        """
        kms-keys += { alias = alias/open, policy.Statement = [{ Effect = Allow, Principal = "*", Action = "kms:*", Resource = "*" }] }
        queues += { name = open, policy.Statement = [{ Effect = Allow, Principal = "*", Action = "sqs:*", Resource = "arn:aws:sqs:us-east-1:000000000000:open" }] }
        kms-keys += { alias = alias/edited, description = declared }
        """;
    var names =
        """
        kms-keys = [alias/orders, alias/receipts, alias/open, alias/edited]
        queues = [events, open]
        buckets = [cache--zone1-az1--x-s3, orders]
        """;
    try (var node = StartedServer.embedded("--config", declare(EVERYTHING + policies));
        var s3 = node.s3();
        var kms = node.kms();
        var sqs = sqs(node)) {
      var edited = key(kms, "alias/edited").arn();
      kms.updateKeyDescription(asked -> asked.keyId(edited).description("edited"));
      assertEquals(
          List.of(
              "line 1: key alias/edited: description is no longer declared but is kept, because it"
                  + " was changed through the API"),
          restart(node, names));
      assertEquals("edited", key(kms, edited).description());

      assertThrows(S3Exception.class, () -> s3.getBucketPolicy(asked -> asked.bucket("orders")));
      var block = s3.getPublicAccessBlock(asked -> asked.bucket("orders"));
      assertTrue(block.publicAccessBlockConfiguration().restrictPublicBuckets());
      assertThrows(S3Exception.class, () -> days(s3, "orders"));
      assertEquals("Suspended", versioning(s3, "orders"));
      var rules = s3.getBucketNotificationConfiguration(asked -> asked.bucket("orders"));
      assertEquals(List.of(), rules.queueConfigurations());
      assertNull(keyOfNewObject(s3, "orders"));
      assertNull(keyOfNewObject(s3, "cache--zone1-az1--x-s3"));

      var orders = key(kms, "alias/orders");
      assertEquals("", orders.description());
      assertFalse(
          kms.getKeyRotationStatus(asked -> asked.keyId(orders.arn())).keyRotationEnabled());
      var open = key(kms, "alias/open").arn();
      assertEquals(
          kms.getKeyPolicy(asked -> asked.keyId(orders.arn())).policy(),
          kms.getKeyPolicy(asked -> asked.keyId(open)).policy());
      var timeout = QueueAttributeName.VISIBILITY_TIMEOUT;
      for (var url : sqs.listQueues().queueUrls()) {
        var left =
            sqs.getQueueAttributes(
                asked -> asked.queueUrl(url).attributeNames(timeout, QueueAttributeName.POLICY));
        assertEquals(Map.of(timeout, "30"), left.attributes());
      }

      // The file has no say in a setting that it has given up, until it declares it again.
      kms.updateKeyDescription(asked -> asked.keyId(orders.arn()).description("later"));
      var again = names.replace(" orders]", " { name = orders, versioning = true }]");
      assertEquals(List.of(), restart(node, again));
      assertEquals("later", key(kms, "alias/orders").description());
      assertEquals("Enabled", versioning(s3, "orders"));
    }
  }

  @Test
  void whatWasDeletedComesBackAndAKeyPendingDeletionStopsNoStart() throws Exception {
    var text =
        """
        buckets = [{ name = logs, versioning = true }]
        kms-keys = [alias/kept, alias/doomed]
        """;
    try (var node = StartedServer.embedded("--config", declare(text));
        var s3 = node.s3();
        var kms = node.kms()) {
      var kept = key(kms, "alias/kept");
      s3.deleteBucket(asked -> asked.bucket("logs"));
      kms.deleteAlias(asked -> asked.aliasName("alias/kept"));
      kms.scheduleKeyDeletion(asked -> asked.keyId(key(kms, "alias/doomed").arn()));

      assertEquals(
          List.of(
              "line 2: key alias/kept had lost its alias, and gets it back because it is declared",
              "line 2: key alias/doomed: The key is pending deletion, and is left as it is.",
              "line 1: bucket logs was deleted, and is created again because it is declared"),
          restart(node, text));
      assertEquals("Enabled", versioning(s3, "logs"));
      assertEquals(kept, key(kms, "alias/kept"));
      assertFalse(key(kms, "alias/doomed").enabled());
    }
  }

  @Test
  void whatTheApiRefusesStopsTheStartWithItsLine() throws Exception {
    var guarded =
        """
        buckets = [{ name = logs, policy.Statement = [{ Effect = Deny, Principal = "*"
          Action = "s3:PutBucketVersioning", Resource = "arn:aws:s3:::logs" }]
          %s }]
        """;
    var mistakes =
        Map.of(
            guarded.formatted("versioning = true"),
            "line 3: bucket logs: versioning: User",
            "queues = [{ name = q\n attributes.FifoQueue = true }]",
            "line 2: queue q: FifoQueue: Invalid value",
            "buckets = [{ name = typo\n encryption.key = alias/none }]",
            "line 2: bucket typo: encryption: There is no key alias/none.",
            "buckets = [{ name = typo\n encryption.key = orders }]",
            "line 2: bucket typo: encryption: There is no key orders.",
            "buckets = [{ name = typo\n encryption.key = alias/aws/s4 }]",
            "line 2: bucket typo: encryption: There is no key alias/aws/s4.",
            "kms-keys = [{ alias = alias/mac, spec = HMAC_256, usage = GENERATE_VERIFY_MAC }]\n"
                + " buckets = [{ name = typo, encryption.key = alias/mac }]",
            "line 2: bucket typo: encryption: The key alias/mac is not a symmetric encryption key.",
            "buckets = [far--zone9-az9--x-s3]",
            "line 1: bucket far--zone9-az9--x-s3: The zone zone9-az9 is not available.");
    try (var node = StartedServer.embedded("--config", declare(guarded.formatted("")));
        var s3 = node.s3()) {
      for (var mistake : mistakes.entrySet()) {
        var refused = assertThrows(StartException.class, () -> restart(node, mistake.getKey()));
        assertTrue(
            String.valueOf(refused.getMessage()).contains(mistake.getValue()), refused::getMessage);
      }
      assertEquals(List.of(), restart(node, guarded.formatted("")));
      assertEquals(1, s3.listBuckets().buckets().size());
    }
  }

  @Test
  void theExampleOfTheManualWorksInAnotherRegion() throws Exception {
    var page = Path.of(System.getProperty("coffer.checkout"), "docs/operate/declarations.md");
    var text = Files.readString(page);
    int start = text.indexOf("```hocon") + "```hocon".length();
    var example = text.substring(start, text.indexOf("```", start));
    var file = declare("region = eu-west-1\n" + example.replace("us-east-1", "eu-west-1"));
    try (var node = StartedServer.embedded("--config", file)) {
      assertEquals(List.of(), restart(node, Files.readString(Path.of(file))));
    }
  }

  @Test
  void aKeyServiceDeclaresKeys() throws Exception {
    try (var node = StartedServer.embedded("--config", declare("s3 = no, kms-keys = [alias/a]"));
        var kms = node.kms()) {
      assertTrue(key(kms, "alias/a").enabled());
    }
  }
}
