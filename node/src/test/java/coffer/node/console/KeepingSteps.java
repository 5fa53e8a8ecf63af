package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.DirectoryBuckets;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectOwnership;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.model.StorageClass;

/** Copies in the console keep all that an object has, or say first what they cannot keep. */
final class KeepingSteps {
  private static final String BUCKET = "keeping";
  private static final String PLAIN = "keeping-plain";
  private static final String CONTEXT = "x-amz-server-side-encryption-context";
  private static final String TEAM = base64("{\"team\":\"blue\"}");
  private static final String WITHOUT = "Continue without it";
  private static final Set<String> OF_EACH_COPY =
      Set.of("date", "etag", "last-modified", "x-amz-id-2", "x-amz-request-id", "x-amz-version-id");

  private final ConsoleBrowser browser;
  private final CopyDialogs dialogs;
  private final S3Client s3;
  private final String keyArn;

  KeepingSteps(ConsoleBrowser browser, S3Client s3) {
    this.browser = browser;
    this.dialogs = new CopyDialogs(browser);
    this.s3 = s3;
    this.keyArn =
        evaluate(
            """
            async () => {
              const {kms} = await import('/-/console/api/kms.js');
              return (await kms('CreateKey', {})).KeyMetadata.Arn;
            }
            """);
    s3.createBucket(bucket -> bucket.bucket(PLAIN));
    s3.createBucket(
        bucket ->
            bucket
                .bucket(BUCKET)
                .objectLockEnabledForBucket(true)
                .objectOwnership(ObjectOwnership.OBJECT_WRITER));
  }

  /** Edit Metadata, Copy, Move and Restore, under each kind of encryption. */
  void keepEverything() throws IOException {
    Map<String, Consumer<PutObjectRequest.Builder>> kinds =
        Map.of(
            "kms",
            put -> full(put).bucketKeyEnabled(true),
            "dsse",
            put -> full(put).serverSideEncryption(ServerSideEncryption.AWS_KMS_DSSE),
            "managed",
            put -> put.serverSideEncryption(ServerSideEncryption.AWS_KMS),
            "bare",
            put -> {});
    for (var kind : kinds.entrySet()) {
      var key = kind.getKey();
      put(key, kind.getValue());
      var original = facts(BUCKET, key);
      put(key, put -> {});
      dialogs.open(BUCKET, key);
      browser.click("Restore");
      browser.page().locator("ul.versions li").nth(2).waitFor();
      assertEquals(original, facts(BUCKET, key), "restored");

      browser.click("Edit Metadata");
      browser.field("Content type").fill("text/csv");
      if (key.equals("kms")) {
        assertEquals(List.of(TEAM), original.get(CONTEXT));
        browser.picture("edit-metadata");
        assertEquals(List.of(), browser.barriers());
      }
      dialogs.submit();
      dialogs.awaitClosed();
      original.put("content-type", List.of("text/csv"));
      assertEquals(original, facts(BUCKET, key), "edited");

      for (var how : List.of("Copy", "Move")) {
        dialogs.open(BUCKET, key);
        dialogs.relocate(how, BUCKET, key + how);
        dialogs.awaitClosed();
        assertEquals(original, facts(BUCKET, key + how), how);
      }
    }
  }

  /** Text that is not ASCII is shown and saved as such, also in a header of the system. */
  void keepText() {
    put("text", put -> put.metadata(Map.of("city", "=?UTF-8?Q?K=C3=B6ln?=")));
    var name = "attachment; filename=\"größe 写真.txt\"";
    dialogs.open(BUCKET, "text");
    browser.see("Köln");
    browser.click("Edit Metadata");
    browser.click("Add entry");
    browser.field("Key of entry 2").fill("Content-Disposition");
    browser.field("Value of entry 2").fill(name);
    dialogs.submit();
    dialogs.awaitClosed();
    browser.see(name);
    var saved = facts(BUCKET, "text");
    assertEquals(List.of("=?UTF-8?Q?K=C3=B6ln?="), saved.get("x-amz-meta-city"));
    browser.click("Edit Metadata");
    dialogs.submit();
    dialogs.awaitClosed();
    assertEquals(saved, facts(BUCKET, "text"));
  }

  /** Nothing is written before the user has agreed to what the other bucket does not take. */
  void hearWhatTheBucketLacks() throws IOException {
    put("report", this::full);
    dialogs.open(BUCKET, "report");
    dialogs.relocate("Copy", PLAIN, "report");
    browser.see("The ACL: the bucket has ACLs disabled.");
    browser.see("The legal hold: the bucket does not have Object Lock enabled.");
    dialogs.submit();
    assertEquals(0, s3.listObjectsV2(list -> list.bucket(PLAIN)).keyCount());
    dialogs.agree(WITHOUT);
    dialogs.awaitClosed();
    assertEquals(List.of(TEAM), facts(PLAIN, "report").get(CONTEXT));

    dialogs.open(BUCKET, "report");
    var directory = DirectoryBuckets.create(s3, "keeping");
    dialogs.relocate("Move", directory, "report");
    browser.see("SSE-KMS with its key: this directory bucket does not support it.");
    browser.see("The tags: directory buckets do not support object tags.");
    browser.picture("copy-loses");
    assertEquals(List.of(), browser.barriers());
    dialogs.agree(WITHOUT);
    dialogs.awaitClosed();
    var moved = s3.headObject(head -> head.bucket(directory).key("report"));
    assertEquals("blue", moved.metadata().get("team"));
  }

  /** A directory bucket takes its one key; a bucket's default is used only if the user says so. */
  void keepOrChangeTheKey() {
    var directory = DirectoryBuckets.create(s3, "keeping-key");
    var rule =
        ServerSideEncryptionRule.builder()
            .applyServerSideEncryptionByDefault(
                by -> by.sseAlgorithm(ServerSideEncryption.AWS_KMS).kmsMasterKeyID(keyArn))
            .build();
    s3.putBucketEncryption(
        of ->
            of.bucket(directory)
                .serverSideEncryptionConfiguration(with -> with.rules(List.of(rule))));
    s3.putObject(put -> put.bucket(directory).key("own"), RequestBody.fromString("x"));
    dialogs.open(directory, "own");
    browser.click("Edit Metadata");
    browser.see("The bucket key: copies from or to a directory bucket");
    dialogs.agree(WITHOUT);
    dialogs.awaitClosed();
    dialogs.relocate("Move", PLAIN, "own");
    dialogs.awaitClosed();
    assertEquals(keyArn, s3.headObject(head -> head.bucket(PLAIN).key("own")).ssekmsKeyId());

    dialogs.open(PLAIN, "own");
    dialogs.relocate("Copy", directory, "back");
    dialogs.awaitClosed();
    assertEquals(keyArn, s3.headObject(head -> head.bucket(directory).key("back")).ssekmsKeyId());

    dialogs.open(PLAIN, "own");
    browser.click("Copy");
    dialogs.dialog().getByRole(AriaRole.COMBOBOX).selectOption(BUCKET);
    dialogs.agree("Use the default encryption of that bucket");
    dialogs.awaitClosed();
    assertEquals(List.of("AES256"), facts(BUCKET, "own").get("x-amz-server-side-encryption"));
  }

  /** Objects under a customer's key, and those too large for one request, are not copied. */
  void hearWhatCannotBeCopied() {
    put(
        "customer",
        put ->
            put.sseCustomerAlgorithm("AES256")
                .sseCustomerKey(base64("0123456789abcdef0123456789abcdef"))
                .sseCustomerKeyMD5("hRasmdxgYDKV3nvbahU1MA=="));
    dialogs.open(BUCKET, "customer");
    browser.click("Move");
    dialogs.dialog().getByText("(SSE-C), which the console does not have").waitFor();
    browser.picture("copy-impossible");
    dialogs.cancel();

    put("large", put -> {});
    dialogs.open(BUCKET, "large");
    // Expired credentials get the same answer to HEAD as a missing key.
    var url = Pattern.compile("/keeping/large$");
    var refused = new Route.FulfillOptions().setStatus(400);
    browser.see("content of large");
    browser.page().route(url, route -> route.fulfill(refused), new Page.RouteOptions().setTimes(1));
    dialogs.relocate("Copy", BUCKET, "customer");
    browser.see("already exists");
    dialogs.cancel();
    var headers = Map.of("content-length", Long.toString((5L << 30) + 1), "etag", "\"large\"");
    browser
        .page()
        .route(url, route -> route.fulfill(new Route.FulfillOptions().setHeaders(headers)));
    browser.click("Edit Metadata");
    browser.see("The console copies objects of up to 5 GiB.");
    dialogs.cancel();
    browser.page().unroute(url);
  }

  /** What a user may not read is named, since the copy will not have it. */
  void hearWhatIsHidden() {
    put("hidden", this::full);
    var before = facts(BUCKET, "hidden");
    var accessKey = createUserWhoReadsAndWrites().split(" ");
    browser.click("Sign out");
    browser.signIn(accessKey[0], accessKey[1]);
    dialogs.open(BUCKET, "hidden");
    browser.click("Edit Metadata");
    for (var action : List.of("Tagging", "Acl", "Retention", "LegalHold")) {
      browser.see("(s3:GetObject" + action + ")");
    }
    browser.picture("copy-hidden");
    dialogs.agree(WITHOUT);
    browser.see("also requires kms:Decrypt and kms:GenerateDataKey");
    assertEquals(before, facts(BUCKET, "hidden"));
    assertTrue(before.containsKey("x-amz-object-lock-mode"), before::toString);
  }

  private String createUserWhoReadsAndWrites() {
    return evaluate(
        """
        async () => {
          const {iam} = await import('/-/console/api/iam.js');
          const UserName = 'copier';
          const Statement = [{Effect: 'Allow', Action: ['s3:GetObject', 's3:PutObject'], Resource: '*'}];
          const PolicyDocument = JSON.stringify({Version: '2012-10-17', Statement});
          await iam('CreateUser', {UserName});
          await iam('PutUserPolicy', {UserName, PolicyName: 'copy', PolicyDocument});
          const key = await iam('CreateAccessKey', {UserName});
          return ['AccessKeyId', 'SecretAccessKey']
            .map(name => key.getElementsByTagName(name)[0].textContent).join(' ');
        }
        """);
  }

  private String evaluate(String function) {
    return (String) Objects.requireNonNull(browser.page().evaluate(function));
  }

  private PutObjectRequest.Builder full(PutObjectRequest.Builder put) {
    return put.serverSideEncryption(ServerSideEncryption.AWS_KMS)
        .ssekmsKeyId(keyArn)
        .ssekmsEncryptionContext(TEAM)
        .tagging("project=harbour&stage=final")
        .metadata(Map.of("team", "blue", "expires", "never"))
        .cacheControl("no-cache")
        .contentLanguage("en")
        .contentDisposition("inline")
        .websiteRedirectLocation("/elsewhere")
        .storageClass(StorageClass.STANDARD_IA)
        .checksumAlgorithm(ChecksumAlgorithm.SHA256)
        .grantRead("id=\"" + "a".repeat(64) + "\", id=\"" + "b".repeat(64) + "\"")
        .grantReadACP("id=\"" + "a".repeat(64) + "\"")
        .objectLockMode(ObjectLockMode.GOVERNANCE)
        .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(2)))
        .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON);
  }

  private void put(String key, Consumer<PutObjectRequest.Builder> settings) {
    s3.putObject(
        put -> settings.accept(put.bucket(BUCKET).key(key).contentType("text/plain")),
        RequestBody.fromString("content of " + key));
  }

  /** All that S3 tells of an object, but for what each copy has of its own. */
  private Map<String, List<String>> facts(String bucket, String key) {
    var head =
        s3.headObject(
            read ->
                read.bucket(bucket)
                    .key(key)
                    .checksumMode(ChecksumMode.ENABLED)
                    .overrideConfiguration(
                        with -> with.putHeader("x-coffer-encryption-context-mode", "ENABLED")));
    var facts = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
    facts.putAll(head.sdkHttpResponse().headers());
    OF_EACH_COPY.forEach(facts::remove);
    var tags = s3.getObjectTagging(read -> read.bucket(bucket).key(key)).tagSet();
    var grants = s3.getObjectAcl(read -> read.bucket(bucket).key(key)).grants();
    facts.put("tags", tags.stream().map(Object::toString).toList());
    facts.put("grants", grants.stream().map(Object::toString).sorted().toList());
    return facts;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
