package coffer.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import coffer.clients.DirectoryBuckets;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/**
 * The console as a person uses it, in one browser against one node. Skipped where no Chromium is
 * installed, but never in CI.
 */
@Tag("slow")
final class ConsoleIT {
  private static final int FIRST_VIEW_BYTES_MAX = 300 * 1024;

  @TempDir static Path manual;

  private static FakeSignOnProvider provider;
  private static ConsoleNode node;
  private static ConsoleBrowser browser;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    var chromium = ConsoleBrowser.chromium();
    if (chromium.isEmpty() && System.getenv("CI") == null) {
      System.out.println("the console is not tested: no chromium is installed");
      assumeTrue(false, "no chromium is installed");
    }
    ManualSteps.build(manual);
    provider = new FakeSignOnProvider();
    node = ConsoleNode.start(SignOnSteps.settings(provider, folder), manual);
    SignOnSteps.createRole(provider, node.endpoint());
    // Over plain HTTP, browsers keep much from pages of other hosts than localhost.
    var lan = URI.create("http://coffer.lan:" + node.endpoint().getPort());
    browser = new ConsoleBrowser(lan, chromium.orElseThrow());
  }

  @AfterAll
  static void stop() throws Exception {
    if (browser != null) {
      browser.close();
    }
    if (node != null) {
      node.close();
    }
    if (provider != null) {
      provider.close();
    }
  }

  @BeforeEach
  void signIn() {
    browser.signIn();
  }

  @AfterEach
  void nothingWasComplained() {
    assertEquals(List.of(), browser.complaints());
  }

  @Test
  void firstViewIsLight() {
    var bytes = new AtomicLong();
    var page = browser.page();
    browser.click("Sign out");
    page.onRequestFinished(
        request -> {
          var sizes = request.sizes();
          bytes.addAndGet(sizes.responseBodySize + sizes.responseHeadersSize);
        });
    page.reload();
    browser.button("Sign in").waitFor();
    var painted = page.evaluate("() => Math.round(performance.now())");
    browser.signIn(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
    browser.button("Create bucket").waitFor();
    System.out.println("console: first view after " + painted + " ms, " + bytes + " bytes");
    assertTrue(bytes.get() < FIRST_VIEW_BYTES_MAX, bytes + " bytes");
  }

  @Test
  void signingOutForgets() throws Exception {
    browser.click("Sign out");
    browser.button("Sign in").waitFor();
    browser.see("root-credentials");
    browser.picture("sign-in");
    browser.signIn(ConsoleNode.ACCESS_KEY, "wrong");
    browser.see("signature");
    browser.see("Check the secret access key.");
    assertEquals(List.of(), browser.barriers());
    browser.complaints();
    browser.signInTemporarily();
    browser.heading("Buckets").waitFor();
  }

  @Test
  void singleSignOn() throws Exception {
    var steps = new SignOnSteps(browser, provider);
    steps.signInByGroup();
    steps.chooseRoleAndReturnToIt();
    steps.beRefused();
  }

  @Test
  void singleSignOnOfTheCommandLine(@TempDir Path home) throws Exception {
    var steps = new LoginSteps(browser, provider, node.endpoint(), home);
    steps.signInForAwsCli();
    steps.renewWithoutPrompt();
    steps.useDeviceAndSeveralRoles();
    steps.signOut();
  }

  @Test
  void reloadsKeepTheSession() throws Exception {
    var steps = new ReloadSteps(browser);
    steps.reloadAnywhere();
    steps.openUploadedPage();
    steps.signOutForGood();
    browser.signInTemporarily();
    steps.reloadAnywhere();
  }

  @Test
  void buckets() throws Exception {
    var steps = new BucketsSteps(browser);
    steps.encryptDirectoryBucketUnderOwnKey();
    steps.changeSettings();
    steps.changeGuardedSettings();
    steps.deleteBucketWithObjects();
  }

  @Test
  void rowsKeepTheirLinks() {
    new BucketsSteps(browser).keepFocusWhileTheListGrows();
  }

  @Test
  void objectsAreLocked() throws Exception {
    try (var s3 = browser.s3()) {
      var steps = new LockSteps(browser, s3);
      steps.createLockedBucket();
      steps.lockExistingBucket();
      steps.holdAndBypass();
      steps.bypassInListAndForBucket();
      steps.commitToCompliance();
    }
  }

  @Test
  void publicDataIsMarked() throws Exception {
    try (var s3 = browser.s3()) {
      var steps = new ExposureSteps(browser, s3);
      steps.publishByAcl();
      steps.seeBadgesInList();
      steps.publishByAccessPoint();
      steps.limitDirectoryAccessPoint(DirectoryBuckets.create(s3, "scoped"));
    }
  }

  @Test
  void websiteLogsAndInventory() throws Exception {
    try (var s3 = browser.s3()) {
      var steps = new ReportingSteps(browser, s3);
      steps.hostWebsite();
      steps.deliverLogsAndReports();
      steps.changeAndEnd();
    }
  }

  @Test
  void notifications() throws Exception {
    try (var s3 = browser.s3()) {
      new NotificationSteps(browser, s3, "notifying").addAndRemoveRule();
    }
  }

  @Test
  void folders() {
    try (var s3 = browser.s3()) {
      s3.createBucket(bucket -> bucket.bucket("folders"));
      var general = new FolderSteps(browser, s3, "folders");
      general.createFolder();
      general.uploadBesideTheList();
      general.deleteFolder();
      general.seeExpiry();
      var directory = new FolderSteps(browser, s3, DirectoryBuckets.create(s3, "folders"));
      directory.createFolder();
      directory.deleteFolder();
      directory.seeExpiry();
    }
  }

  @Test
  void rootLeadsToConsole() {
    browser.page().navigate(browser.url().resolve("/").toString());
    assertEquals(browser.url().toString(), browser.page().url());
    assertEquals("application/xml", browser.header("/", "content-type"));
  }

  @Test
  void objects(@TempDir Path files) throws Exception {
    var steps = new ObjectsSteps(browser, files);
    steps.upload();
    steps.previewShareAndDownload();
    steps.restoreVersion();
    steps.copyAndMove();
    steps.handleOddKeys();
  }

  @Test
  void copiesKeepEverythingOrSaySo() throws Exception {
    try (var s3 = browser.s3()) {
      var steps = new KeepingSteps(browser, s3);
      steps.keepEverything();
      steps.keepText();
      steps.hearWhatTheBucketLacks();
      steps.keepOrChangeTheKey();
      steps.hearWhatCannotBeCopied();
      steps.hearWhatIsHidden();
    }
  }

  @Test
  void copiesReplaceOnlyWhatWasAgreed() throws Exception {
    try (var s3 = browser.s3()) {
      var renaming = new ReplacingSteps(browser, s3, DirectoryBuckets.create(s3, "replacing"));
      renaming.moveOverAnother();
      renaming.loseRacesToWrite();
      s3.createBucket(bucket -> bucket.bucket("replacing"));
      var copying = new ReplacingSteps(browser, s3, "replacing");
      copying.moveOverAnother();
      copying.loseRacesToWrite();
      copying.loseRaceToDelete();
      copying.restoreWithoutVersioning();
    } finally {
      browser.page().unrouteAll();
    }
  }

  @Test
  void replicationRuleIsAddedAndRemoved() throws Exception {
    try (var s3 = browser.s3()) {
      new ReplicationSteps(browser, s3, node.endpoint()).addAndRemoveRule();
    }
  }

  @Test
  void sessionsAreListedAndEnded() throws Exception {
    try (var s3 = browser.s3()) {
      new SessionsSteps(browser, s3).listAndEnd();
    }
  }

  @Test
  void quotaIsSetAndShown() throws Exception {
    try (var s3 = browser.s3()) {
      new QuotaSteps(browser, s3).setFillAndRemove();
    }
  }

  @Test
  void uploadsSurviveTroubles(@TempDir Path files) throws Exception {
    new UploadSteps(browser, files).uploadThroughTroubles();
  }

  @Test
  void objectsAreShownButNeverRun() throws Exception {
    var steps = new PreviewSteps(browser);
    steps.seeAndHear();
    steps.shareTrap();
  }

  @Test
  void manyKeysDoNotStall() {
    new ListingSteps(browser).scrollThroughAll();
  }

  @Test
  void keyboardIsEnough(@TempDir Path files) throws Exception {
    browser.click("Sign out");
    new KeyboardSteps(browser).work(files);
  }

  /** A form that was half filled in is still there when the user has signed in again. */
  @Test
  void expiredCredentialsKeepForms() {
    var page = browser.page();
    browser.click("Create bucket");
    page.getByRole(AriaRole.TEXTBOX).fill("kept");
    page.route(
        "**/kept",
        route -> {
          route.fulfill(
              new Route.FulfillOptions()
                  .setStatus(400)
                  .setContentType("application/xml")
                  .setBody("<Error><Code>ExpiredToken</Code><Message>expired</Message></Error>"));
        },
        new Page.RouteOptions().setTimes(1));
    page.getByRole(AriaRole.DIALOG).getByText("Create bucket").last().click();
    browser.heading("Sign in again").waitFor();
    browser.picture("sign-in-again");
    browser.signIn(ConsoleNode.ACCESS_KEY, ConsoleNode.SECRET);
    browser.heading("kept").waitFor();
  }

  /** SigV4 in JavaScript against the public vectors. */
  @Test
  void signaturesAreThoseOfAws() throws Exception {
    new SigningVectors(browser.page()).check();
  }

  @Test
  void keysAreManaged() throws Exception {
    var keys = new KeysSteps(browser);
    keys.createAndRotate();
    try (var s3 = browser.s3()) {
      s3.createBucket(bucket -> bucket.bucket("depends-on-key"));
      var rule =
          ServerSideEncryptionRule.builder()
              .applyServerSideEncryptionByDefault(
                  by ->
                      by.sseAlgorithm(ServerSideEncryption.AWS_KMS)
                          .kmsMasterKeyID("alias/console-key"))
              .build();
      s3.putBucketEncryption(
          of ->
              of.bucket("depends-on-key")
                  .serverSideEncryptionConfiguration(with -> with.rules(List.of(rule))));
    }
    keys.scheduleAndCancelDeletion("depends-on-key");
    keys.goToAnother("depends-on-key");
    keys.list();
  }

  @Test
  void jobsImportAndReencrypt() throws Exception {
    try (var s3 = browser.s3();
        var kms = browser.kms()) {
      var steps = new JobsSteps(browser, s3);
      steps.importWithOneFailure();
      steps.cancelOneAndSeeAnotherFail();
      steps.moveOffAKey(kms);
      steps.retireAKeyThatAwaitsDeletion(kms);
    }
  }

  @Test
  void manualIsLinkedAndSearched() throws Exception {
    var steps = new ManualSteps(browser, manual);
    steps.followEachSection();
    steps.followEachCondition();
    steps.search(browser.url().resolve("manual/"));
    steps.search(manual.toUri());
  }

  @Test
  void operatorHearsThatTheRootKeyLiesBesideTheData() {
    var page = browser.page();
    browser.open("cluster");
    browser.see(ViewerSteps.ROOT_KEY_WARNING);
    var empty = new Route.FulfillOptions().setBody("<ListAllMyBucketsResult/>");
    page.route(
        url -> URI.create(url).getPath().equals("/"),
        route -> {
          if (route.request().method().equals("GET")) {
            route.fulfill(empty);
          } else {
            route.resume();
          }
        });
    ViewerSteps.reportSecretsOnDrive(page, 2);
    try {
      browser.open("buckets");
      browser.heading("No buckets yet").waitFor();
      browser.see(ViewerSteps.ROOT_KEY_WARNING);
      browser.picture("root-key");
    } finally {
      page.unrouteAll();
    }
  }

  @Test
  void templatesAndCheckKnowTheKeyOfABucket() {
    try (var steps = new BucketKeySteps(browser, "console-bob")) {
      steps.useTemplate("keyed-by-object", false);
      steps.useTemplate("keyed-by-bucket", true);
    }
    // The inline policies of one user have no room for all templates.
    try (var steps = new BucketKeySteps(browser, "console-carol")) {
      steps.useTemplateForReading();
      steps.useTemplateForDirectoryBucket();
      steps.hearOfTheLimitsOfAYes();
    }
  }

  @Test
  void accountsAreManaged() throws Exception {
    var accounts = new AccountsSteps(browser);
    accounts.create();
    accounts.setQuotaAndLimits();
    accounts.beTheTenant();
    accounts.suspendAndDelete();
  }

  @Test
  void usersAreManagedAndAudited() throws Exception {
    var users = new UsersSteps(browser, "console-alice");
    users.createWithAccessKey();
    users.allowAndCheck();
    users.beThatUser();
    users.findInAudit();
    users.seeCluster();
  }
}
