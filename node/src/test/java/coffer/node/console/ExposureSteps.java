package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** How a person makes data public, and sees that it is. */
final class ExposureSteps {
  private static final String BUCKET = "exposed";
  private static final String ACL = "Access control list (ACL)";
  private static final String BLOCK = "Block public access";
  private static final String FOR_EVERYONE =
      """
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
        "Action": "s3:GetObject", "Resource": "%s/*"%s}]}
      """;

  private final ConsoleBrowser browser;
  private final Panels panels;
  private final S3Client s3;

  ExposureSteps(ConsoleBrowser browser, S3Client s3) {
    this.browser = browser;
    this.panels = new Panels(browser);
    this.s3 = s3;
  }

  /** The badge follows ownership, ACL and block without a reload. */
  void publishByAcl() throws IOException {
    create(BUCKET);
    browser.open("buckets/" + BUCKET + "?tab=permissions");
    badge("Not public");
    panels.see(ACL, "ACLs are disabled");
    browser.click("Edit Object Ownership");
    browser.page().getByLabel("Object writer").check();
    browser.click("Save changes");
    panels.submit();
    browser.click("Edit " + ACL);
    browser.field("Permissions of Everyone").getByLabel("List objects").check();
    browser.click("Save changes");
    panels.submitInVain("turn that setting off");
    panels.cancel();
    browser.click("Cancel");

    browser.click("Edit " + BLOCK);
    browser.field("Block new public ACLs").uncheck();
    browser.field("Ignore existing public ACLs").uncheck();
    panels.save(BLOCK, "Partly on");
    badge("Can be public");
    browser.click("Edit " + ACL);
    browser.field("Permissions of Everyone").getByLabel("List objects").check();
    browser.click("Add account");
    browser.field("Canonical user ID").fill("ab".repeat(32));
    panels.inspect("acl");
    browser.click("Save changes");
    panels.submit();
    badge("Public");
    assertEquals(200, anonymously(BUCKET));
    assertEquals(3, s3.getBucketAcl(request -> request.bucket(BUCKET)).grants().size());
    browser.picture("public-bucket");

    browser.open("buckets/" + BUCKET + "?key=a.txt");
    browser.see("text of a");
    assertEquals(403, anonymously(BUCKET + "/a.txt"));
    browser.click("Edit " + ACL);
    browser.field("Permissions of Everyone").getByLabel("Read object").check();
    browser.click("Save changes");
    panels.submit();
    panels.panel(ACL).locator(".exposed").waitFor();
    assertEquals(200, anonymously(BUCKET + "/a.txt"));
  }

  /** What the list says agrees with what a stranger gets, and a failure is not taken for "no". */
  void seeBadgesInList() throws IOException {
    for (var bucket : List.of("exposed-by-policy", "exposed-restricted", "exposed-unread")) {
      create(bucket);
      s3.deletePublicAccessBlock(request -> request.bucket(bucket));
      var policy = FOR_EVERYONE.formatted("arn:aws:s3:::" + bucket, "");
      s3.putBucketPolicy(request -> request.bucket(bucket).policy(policy));
    }
    create("exposed-ignored");
    s3.deletePublicAccessBlock(request -> request.bucket("exposed-ignored"));
    s3.deleteBucketOwnershipControls(request -> request.bucket("exposed-ignored"));
    s3.putBucketAcl(request -> request.bucket("exposed-ignored").acl("public-read"));
    s3.putPublicAccessBlock(
        request ->
            request
                .bucket("exposed-ignored")
                .publicAccessBlockConfiguration(block -> block.ignorePublicAcls(true)));
    s3.putPublicAccessBlock(
        request ->
            request
                .bucket("exposed-restricted")
                .publicAccessBlockConfiguration(block -> block.restrictPublicBuckets(true)));
    var unread = Pattern.compile("/exposed-unread\\?policy");
    browser.page().route(unread, route -> route.fulfill(new Route.FulfillOptions().setStatus(403)));
    try {
      browser.open("buckets");
      browser.field("Find buckets by name").fill(BUCKET);
      listed(BUCKET, "Public");
      listed("exposed-by-policy", "Public");
      listed("exposed-restricted", "Not public");
      listed("exposed-ignored", "Not public");
      listed("exposed-unread", "Access unknown");
    } finally {
      browser.page().unroute(unread);
    }
    assertEquals(200, anonymously("exposed-by-policy/a.txt"));
    assertEquals(403, anonymously("exposed-restricted/a.txt"));
    assertEquals(403, anonymously("exposed-ignored"));
    panels.inspect("badges");
  }

  /** A bucket whose own policy is not public is public through an access point. */
  void publishByAccessPoint() throws IOException {
    var bucket = "delegating";
    create(bucket);
    s3.deletePublicAccessBlock(request -> request.bucket(bucket));
    browser.open("buckets/" + bucket + "?tab=access-points");
    browser.click("Create access point");
    browser.field("Name").fill("visitors");
    browser.field("Block new public policies").uncheck();
    browser.field("Restrict access if the policy is public").uncheck();
    panels.submit();
    var names = panels.panel("Overview").locator(".verbatim");
    var alias = names.first().innerText();
    var arn = names.last().innerText();
    var condition =
        ", \"Condition\": {\"StringEquals\": {\"s3:DataAccessPointAccount\": \"%s\"}}"
            .formatted(arn.split(":", -1)[4]);
    var delegation = FOR_EVERYONE.formatted("arn:aws:s3:::" + bucket, condition);
    s3.putBucketPolicy(request -> request.bucket(bucket).policy(delegation));
    browser.click("Edit Access point policy");
    browser.field("Access point policy as JSON").fill(FOR_EVERYONE.formatted(arn + "/object", ""));
    panels.save("Access point policy", "s3:GetObject");
    badge("Public");
    assertEquals(200, anonymously(alias + "/a.txt"));
    panels.inspect("access-point");

    browser.link("All access points").click();
    listed("visitors", "Public");
    browser.picture("access-points");
    browser.link("visitors").click();
    browser.click("Delete access point");
    panels.confirm("visitors");
    browser.see("No access points");
    badge("Can be public");
  }

  void limitDirectoryAccessPoint(String bucket) {
    browser.open("buckets/" + bucket + "?tab=access-points");
    browser.heading(bucket).waitFor();
    browser.click("Create access point");
    browser.field("Name").fill("narrow");
    panels.submit();
    browser.click("Edit Scope");
    browser.field("Prefixes, one per line").fill("in/\nout/\n");
    browser.field("PutObject").check();
    panels.save("Scope", "PutObject");
    assertTrue(panels.panel("Scope").innerText().contains("in/\nout/"));
    browser.click("Edit Access point policy");
    browser.click("Start from an example");
    panels.save("Access point policy", "s3express:CreateSession");
  }

  private void create(String bucket) {
    s3.createBucket(request -> request.bucket(bucket));
    s3.putObject(
        request -> request.bucket(bucket).key("a.txt"), RequestBody.fromString("text of a"));
  }

  private void badge(String says) {
    exactly(browser.page().locator(".title"), says).waitFor();
  }

  private void listed(String name, String says) {
    exactly(browser.page().locator("tr:has(a:text-is('" + name + "'))"), says).waitFor();
  }

  private static Locator exactly(Locator within, String text) {
    return within.getByText(text, new Locator.GetByTextOptions().setExact(true));
  }

  private @Nullable Object anonymously(String path) {
    return browser.page().evaluate("async path => (await fetch('/' + path)).status", path);
  }
}
