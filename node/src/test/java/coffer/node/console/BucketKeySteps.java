package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.clients.DirectoryBuckets;
import com.microsoft.playwright.Route;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/**
 * Policies for buckets that have a KMS key of their own. Each answer of the user's check is
 * compared with what the user can really do.
 */
final class BucketKeySteps implements AutoCloseable {
  private static final String NO_KEY = "No, the KMS key is not allowed";

  private final ConsoleBrowser browser;
  private final UsersSteps users;
  private final S3Client root;
  private final S3Client user;
  private final String key;
  private final String alias;

  /** Creates a key, and a user who may do everything in S3 but nothing in KMS. */
  BucketKeySteps(ConsoleBrowser browser, String name) {
    this.browser = browser;
    alias = "alias/of-" + name;
    root = browser.s3();
    try (var kms = browser.kms()) {
      key = kms.createKey().keyMetadata().arn();
      kms.createAlias(request -> request.aliasName(alias).targetKeyId(key));
    }
    users = new UsersSteps(browser, name);
    users.createWithAccessKey();
    user = users.s3();
    allow("all-of-s3", "[\"s3:*\", \"s3express:*\"]");
  }

  void useTemplate(String bucket, boolean bucketKey) {
    createBucket(bucket, bucketKey);
    users.check("s3:GetObject", bucket + "/a.txt", NO_KEY);
    users.check("s3:PutObject", bucket + "/a.txt", NO_KEY);
    browser.see(key + ", and the policies do not allow kms:GenerateDataKey");
    browser.picture("check-key");
    users.check("s3:DeleteObject", bucket + "/a.txt", "Yes");
    assertDenied(() -> write(bucket));

    createFromTemplate("Read and write a bucket", "Bucket", bucket);
    users.check("s3:PutObject", bucket + "/a.txt", "Yes");
    users.check("s3:GetObject", bucket + "/a.txt", "Yes");
    write(bucket);
    assertEquals("text", read(bucket));
  }

  void useTemplateForReading() {
    var bucket = "keyed-for-reading";
    createBucket(bucket, true);
    root.putObject(put -> put.bucket(bucket).key("a.txt"), RequestBody.fromString("text"));
    createFromTemplate("Read a bucket", "Bucket", bucket);
    users.check("s3:GetObject", bucket + "/a.txt", "Yes");
    users.check("s3:PutObject", bucket + "/a.txt", NO_KEY);
    assertEquals("text", read(bucket));
    assertDenied(() -> write(bucket));
  }

  void useTemplateForDirectoryBucket() {
    var bucket = DirectoryBuckets.create(root, "keyed");
    encrypt(bucket, key, true);
    var account = key.split(":", -1)[4];
    var arn = "arn:aws:s3express:us-east-1:" + account + ":bucket/" + bucket;
    users.check("s3express:CreateSession", arn, NO_KEY);
    assertDenied(() -> user.createSession(session -> session.bucket(bucket)));

    createFromTemplate("Use a directory bucket", "Directory bucket", bucket);
    users.check("s3express:CreateSession", arn, "Yes");
    user.createSession(session -> session.bucket(bucket));
  }

  void hearOfTheLimitsOfAYes() {
    var bucket = "keyed-for-writing";
    users.check("s3:PutObject", bucket + "/a.txt", "Yes");
    createBucket(bucket, false);
    allow("data-keys", "\"kms:GenerateDataKey\"");
    users.check("s3:PutObject", bucket + "/a.txt", "Yes, except multipart uploads");
    write(bucket);

    browser.page().route("**/" + bucket + "?*", Route::abort);
    try {
      users.check("s3:GetObject", bucket + "/a.txt", "Yes, unless a KMS key is needed");
    } finally {
      browser.page().unrouteAll();
    }
  }

  private void createBucket(String bucket, boolean bucketKey) {
    root.createBucket(request -> request.bucket(bucket));
    encrypt(bucket, alias, bucketKey);
  }

  private void encrypt(String bucket, String keyName, boolean bucketKey) {
    var rule =
        ServerSideEncryptionRule.builder()
            .bucketKeyEnabled(bucketKey)
            .applyServerSideEncryptionByDefault(
                by -> by.sseAlgorithm(ServerSideEncryption.AWS_KMS).kmsMasterKeyID(keyName))
            .build();
    root.putBucketEncryption(
        of ->
            of.bucket(bucket).serverSideEncryptionConfiguration(with -> with.rules(List.of(rule))));
  }

  private void allow(String name, String actions) {
    var policy =
        """
        {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": %s, "Resource": "*"}}
        """
            .formatted(actions);
    createPolicy(name, () -> browser.field("Policy as JSON").fill(policy));
  }

  private void createFromTemplate(String template, String field, String bucket) {
    createPolicy(
        bucket,
        () -> {
          browser.page().getByLabel("Template").selectOption(template);
          browser.field(field).fill(bucket);
        });
  }

  private void createPolicy(String name, Runnable write) {
    browser.click("Create inline policy");
    browser.field("Name").fill(name);
    write.run();
    new Panels(browser).submit();
    browser.button("Edit " + name).waitFor();
  }

  private void write(String bucket) {
    user.putObject(put -> put.bucket(bucket).key("a.txt"), RequestBody.fromString("text"));
  }

  private String read(String bucket) {
    return user.getObjectAsBytes(get -> get.bucket(bucket).key("a.txt")).asUtf8String();
  }

  private static void assertDenied(Runnable request) {
    assertEquals(403, assertThrows(S3Exception.class, request::run).statusCode());
  }

  @Override
  public void close() {
    user.close();
    root.close();
  }
}
