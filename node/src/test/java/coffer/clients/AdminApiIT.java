package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.admin.StatusRoutes;
import coffer.node.cli.account.ShownAccount;
import coffer.node.cli.account.ShownQuota;
import coffer.node.cli.account.ShownSessions;
import coffer.node.client.RemoteFailure;
import coffer.node.client.SignedClient;
import coffer.node.client.SignedClient.Keys;
import coffer.node.cluster.trace.TraceFilter;
import coffer.node.cluster.trace.TraceRoutes;
import coffer.node.peer.route.WireJson;
import coffer.store.text.XmlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Tests of the admin API of a standalone node: who may use it, and what it passes to IAM and S3.
 */
@SuppressWarnings("NullAway.Init") // by JUnit
final class AdminApiIT {
  private static final String MANAGED = "arn:aws:iam::aws:policy/";
  private static final String ALL = "{'Effect':'Allow','Action':'*','Resource':'*'}";
  private static final String ADMIN = "{'Effect':'Allow','Action':'coffer:*','Resource':'*'}";
  private static final TraceFilter QUIET = new TraceFilter("no-such-bucket", null, 0, false);
  private static final byte[] NOTHING = {};
  private static final AtomicInteger USERS = new AtomicInteger();

  private static StartedServer node;
  private static SignedClient root;
  private static Keys tenant;

  @BeforeAll
  static void start() throws Exception {
    node = StartedServer.embedded();
    root = AdminCalls.signed(node, AdminCalls.ROOT);
    tenant = AdminCalls.keys(root.query("iam", "CreateAccount", Map.of("AccountName", "tenant")));
  }

  @AfterAll
  static void stop() throws IOException {
    root.close();
    node.close();
  }

  private static String policy(String... statements) {
    return "{'Version':'2012-10-17','Statement':[%s]}"
        .formatted(String.join(",", statements))
        .replace('\'', '"');
  }

  /** A new user with the name of a managed policy, or with a policy of its own. */
  private static Keys user(SignedClient account, String policy, Map<String, String> more) {
    var name = "user" + USERS.incrementAndGet();
    var created = new HashMap<>(more);
    created.put("UserName", name);
    account.query("iam", "CreateUser", created);
    if (policy.startsWith("{")) {
      account.query(
          "iam",
          "PutUserPolicy",
          Map.of("UserName", name, "PolicyName", "own", "PolicyDocument", policy));
    } else {
      account.query(
          "iam", "AttachUserPolicy", Map.of("UserName", name, "PolicyArn", MANAGED + policy));
    }
    return AdminCalls.keys(account.query("iam", "CreateAccessKey", Map.of("UserName", name)));
  }

  private static Keys user(String policy) {
    return user(root, policy, Map.of());
  }

  private static boolean getsStatus(Keys keys) {
    try (var client = AdminCalls.port(node, keys)) {
      return client.call(StatusRoutes.STATUS).nodes().size() == 1;
    } catch (AdminException refused) {
      assertEquals(AdminException.ACCESS_DENIED, refused.code(), refused.getMessage());
      return false;
    }
  }

  private static List<String> allowed(Keys keys) {
    try (var client = AdminCalls.port(node, keys)) {
      return client.call(AdminApi.PERMISSIONS).allowed();
    }
  }

  @Test
  void everyOperationIsDocumentedAndObeysItsDenial() throws IOException {
    var rows =
        Pattern.compile("(?m)^\\| `(GET|POST) ([^`]+)` \\| `(\\w+)`")
            .matcher(Files.readString(Path.of("../docs/reference/admin-api.md")))
            .results()
            .toList();
    assertEquals(
        new TreeSet<>(AdminCalls.socket(node).call(AdminApi.PERMISSIONS).allowed()),
        rows.stream()
            .map(row -> "coffer:" + row.group(3))
            .collect(Collectors.toCollection(TreeSet::new)));
    var denied = user(policy(ADMIN, "{'Effect':'Deny','Action':'coffer:*','Resource':'*'}"));
    for (var keys : List.of(denied, tenant, user("AdministratorAccess"))) {
      try (var client = AdminCalls.signed(node, keys)) {
        for (var row : rows.stream().filter(one -> !one.group(2).equals("permissions")).toList()) {
          var refused =
              assertThrows(
                  RemoteFailure.class,
                  () ->
                      client.send(
                          "coffer",
                          row.group(1),
                          AdminRoute.PREFIX + row.group(2),
                          Map.of(),
                          Map.of(),
                          NOTHING));
          assertTrue(
              String.valueOf(refused.getMessage())
                  .contains("not authorized to perform: coffer:" + row.group(3) + " "),
              refused::getMessage);
        }
      }
    }
  }

  @Test
  void streamEndsWithItsCredentials() {
    var keys = user("CofferAdminFullAccess");
    var revocation =
        Map.of("UserName", "user" + USERS.get(), "AccessKeyId", keys.id(), "Status", "Inactive");
    try (var client = AdminCalls.port(node, keys)) {
      long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      var refused =
          AdminCalls.refusal(
              () ->
                  client.follow(
                      TraceRoutes.TRACE,
                      QUIET,
                      () -> System.nanoTime() - deadline < 0,
                      line -> root.query("iam", "UpdateAccessKey", revocation)));
      assertEquals("the credentials have expired or were revoked", refused.getMessage());
    }
  }

  @Test
  // Last, since its streams take all places for traces until the node notices that they are left.
  @Order(Integer.MAX_VALUE)
  void streamsThatTheirClientsLeftMakeRoom() throws InterruptedException {
    try (var client = AdminCalls.port(node, AdminCalls.ROOT)) {
      long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      var lines = new AtomicInteger();
      while (lines.get() < 12) {
        int before = lines.get();
        try {
          client.follow(
              TraceRoutes.TRACE,
              QUIET,
              () -> lines.get() == before,
              line -> lines.incrementAndGet());
        } catch (AdminException full) {
          assertEquals("SlowDown", full.code());
          assertTrue(System.nanoTime() - deadline < 0, "the streams go on");
          TimeUnit.MILLISECONDS.sleep(200);
        }
      }
    }
  }

  @Test
  void noWildcardCoversIt() {
    for (var policy :
        List.of(
            "AdministratorAccess",
            "PowerUserAccess",
            "ReadOnlyAccess",
            policy(ALL),
            policy("{'Effect':'Allow','NotAction':'s3:*','Resource':'*'}"),
            policy("{'Effect':'Allow','NotAction':'coffer:CreateAccount','Resource':'*'}"))) {
      var keys = user(policy);
      assertFalse(getsStatus(keys), policy);
      assertEquals(List.of(), allowed(keys), policy);
    }
    assertTrue(getsStatus(user(policy(ADMIN))));
  }

  @Test
  void monitoringOnlyReadsAndSeesNoSecretUrl() {
    var monitor = user("CofferAdminReadOnlyAccess");
    assertTrue(getsStatus(monitor));
    var allowed = allowed(monitor);
    assertTrue(
        allowed.containsAll(List.of("coffer:ListNodes", "coffer:ListAccounts")), allowed::toString);
    for (var action :
        List.of("coffer:CreateAccount", "coffer:DescribeTargets", "coffer:FindKeyDependents")) {
      assertFalse(allowed.contains(action), action);
    }
    assertEquals(allowed(AdminCalls.ROOT), allowed(user("CofferAdminFullAccess")));
  }

  @Test
  void tenantsCannotUseItAndAreRecorded() throws Exception {
    assertFalse(getsStatus(tenant));
    assertEquals(List.of(), allowed(tenant));
    try (var account = AdminCalls.signed(node, tenant)) {
      assertFalse(getsStatus(user(account, "CofferAdminFullAccess", Map.of())));
    }
    var record =
        AdminCalls.recorded(
            node,
            "GetStatus",
            one -> one.at("/userIdentity/accessKeyId").asText().equals(tenant.id()));
    assertEquals("AccessDenied", record.path("errorCode").asText());
    assertEquals(StartedServer.ACCOUNT, record.path("recipientAccountId").asText());
  }

  @Test
  void denialsAndConditionsHold() {
    for (var denied :
        List.of("'Action':'*'", "'Action':'coffer:GetStatus'", "'NotAction':'s3:*'")) {
      assertFalse(
          getsStatus(user(policy(ADMIN, "{'Effect':'Deny',%s,'Resource':'*'}".formatted(denied)))),
          denied);
    }
    var from =
        "{'Effect':'Allow','Action':'coffer:*','Resource':'*','Condition':{'IpAddress':{'aws:SourceIp':'%s'}}}";
    assertTrue(getsStatus(user(policy(from.formatted("127.0.0.0/8")))));
    assertFalse(getsStatus(user(policy(from.formatted("192.0.2.0/24")))));
  }

  @Test
  void boundariesAndSessionPoliciesMustNameIt() {
    assertFalse(
        getsStatus(
            user(
                root,
                policy(ADMIN),
                Map.of("PermissionsBoundary", MANAGED + "AdministratorAccess"))));
    assertTrue(
        getsStatus(
            user(
                root,
                policy(ADMIN),
                Map.of("PermissionsBoundary", MANAGED + "CofferAdminReadOnlyAccess"))));
    try (var issuer = AdminCalls.signed(node, user(policy(ADMIN, ALL)))) {
      assertFalse(getsStatus(federated(issuer, policy(ALL))));
      assertTrue(getsStatus(federated(issuer, policy(ADMIN))));
    }
    assertTrue(getsStatus(AdminCalls.keys(root.query("sts", "GetSessionToken", Map.of()))));
  }

  private static Keys federated(SignedClient issuer, String policy) {
    return AdminCalls.keys(
        issuer.query("sts", "GetFederationToken", Map.of("Name", "guest", "Policy", policy)));
  }

  @Test
  void misspelledActionIsRefused() {
    for (var wrong :
        List.of(
            "'Action':'coffer:GetStatsu','Resource':'*'",
            "'Action':'coffer:GetStatus','Resource':'arn:aws:s3:::logs'")) {
      var refused =
          assertThrows(
              RemoteFailure.class, () -> user(policy("{'Effect':'Deny',%s}".formatted(wrong))));
      assertEquals("MalformedPolicyDocument", refused.code());
    }
  }

  @Test
  void wrongSecretIsRefused() {
    try (var client =
        AdminCalls.port(node, new Keys(StartedServer.ACCESS_KEY, "wrong", Optional.empty()))) {
      assertEquals(
          "SignatureDoesNotMatch", AdminCalls.refusal(() -> client.call(AdminApi.NODES)).code());
    }
  }

  @Test
  void accountsLookTheSameByAllRoutes() {
    var socket = AdminCalls.socket(node);
    var id = Map.of("AccountId", "acme");
    var keys = AdminCalls.keys(socket.iam("CreateAccount", Map.of("AccountName", "acme")));
    assertEquals(List.of(), allowed(keys));
    socket.iam(
        "UpdateAccountQuota", Map.of("AccountId", "acme", "Bytes", "4096", "Objects", "none"));
    var released =
        ShownAccount.of(
            root.query("iam", "GetAccount", id).child("Account").orElseThrow(), Optional.empty());
    try (var monitor = AdminCalls.port(node, user("CofferAdminReadOnlyAccess"))) {
      for (var client : List.of(socket, monitor)) {
        var account = client.iam("GetAccount", id).child("Account").orElseThrow();
        assertEquals(Optional.of("4096"), account.child("Quota").orElseThrow().childText("Bytes"));
        assertEquals(
            WireJson.text(released).replaceAll("\"use\":(null|\\{.*?})", ""),
            WireJson.text(ShownAccount.of(account, Optional.empty()))
                .replaceAll("\"use\":(null|\\{.*?})", ""));
        assertEquals(
            3,
            client
                .iam("ListAccounts", Map.of())
                .child("Accounts")
                .orElseThrow()
                .children("member")
                .size());
      }
      assertEquals(
          "AccessDenied",
          assertThrows(RemoteFailure.class, () -> monitor.iam("SuspendAccount", id)).code());
    }
    assertEquals(
        "NoSuchEntity",
        assertThrows(
                RemoteFailure.class, () -> socket.iam("GetAccount", Map.of("AccountId", "nobody")))
            .code());
    socket.iam("SuspendAccount", id);
    socket.iam("DeleteAccount", id);
  }

  @Test
  void targetsLeaveNoSecretInTheLog() throws Exception {
    var socket = AdminCalls.socket(node);
    socket.iam(
        "CreateTarget",
        Map.of(
            "Kind",
            "webhook",
            "Name",
            "hook",
            "Endpoint",
            node.endpoint() + "/url-token",
            "AllowHttp",
            "true",
            "Authentication",
            "token",
            "Secret",
            "header-token"));
    assertEquals(
        1,
        socket
            .iam("ListTargets", Map.of())
            .child("Targets")
            .orElseThrow()
            .children("member")
            .size());
    assertThrows(
        RemoteFailure.class,
        () ->
            socket.iam(
                "UpdateTarget",
                Map.of("Kind", "webhook", "Name", "hook", "Secrte", "other-token")));
    socket.iam("DeleteTarget", Map.of("Kind", "webhook", "Name", "hook", "Force", "true"));
    var record = AdminCalls.recorded(node, "DeleteTarget", any -> true);
    assertEquals("hook", record.at("/requestParameters/name").asText());
    assertEquals("LocalUser", record.at("/userIdentity/type").asText());
    assertFalse(
        Files.readString(node.data().resolve("audit.log"))
            .matches("(?s).*(url|header|other)-token.*"));
  }

  @Test
  void setsTheQuotaOfATenantsBucket() {
    var quota = Map.of("quota", "");
    var socket = AdminCalls.socket(node);
    try (var owner = AdminCalls.signed(node, tenant);
        var stranger = AdminCalls.port(node, user("AdministratorAccess"))) {
      owner.send("PUT", "/photos", Map.of());
      socket.s3(
          "PUT",
          "/photos",
          quota,
          XmlWriter.document("QuotaConfiguration").text("Objects", "7").bytes());
      for (var answer :
          List.of(
              owner.send("GET", "/photos", quota), socket.s3("GET", "/photos", quota, NOTHING))) {
        assertEquals(
            new ShownQuota.Amounts(null, 7L),
            ShownQuota.of("photos", answer.xml("QuotaConfiguration")).quota());
      }
      assertEquals(
          403,
          assertThrows(RemoteFailure.class, () -> stranger.s3("DELETE", "/photos", quota, NOTHING))
              .status());
      socket.s3("DELETE", "/photos", quota, NOTHING);
      assertEquals(
          Optional.empty(),
          owner.send("GET", "/photos", quota).xml("QuotaConfiguration").child("Objects"));
    }
    assertEquals(
        "NoSuchBucket",
        assertThrows(RemoteFailure.class, () -> socket.s3("GET", "/nothing", quota, NOTHING))
            .code());
    assertEquals(
        "ReplicationConfigurationNotFoundError",
        assertThrows(
                RemoteFailure.class,
                () -> socket.s3("GET", "/photos", Map.of("replication-status", ""), NOTHING))
            .code());
  }

  @Test
  void listsAndEndsSessions() {
    var bucket = "fast--zone1-az1--x-s3";
    var sessions = Map.of("sessions", "");
    var socket = AdminCalls.socket(node);
    root.send(
        "s3express",
        "PUT",
        "/" + bucket,
        Map.of(),
        Map.of(),
        XmlWriter.document("CreateBucketConfiguration")
            .open("Location")
            .text("Type", "AvailabilityZone")
            .text("Name", "zone1-az1")
            .close()
            .open("Bucket")
            .text("Type", "Directory")
            .text("DataRedundancy", "SingleAvailabilityZone")
            .bytes());
    root.send("s3express", "GET", "/" + bucket, Map.of("session", ""), Map.of(), NOTHING);
    var buckets = socket.s3("GET", "/", Map.of(), NOTHING).xml("ListAllMyDirectoryBucketsResult");
    assertEquals(
        Optional.of(bucket),
        buckets.child("Buckets").orElseThrow().child("Bucket").orElseThrow().childText("Name"));
    Supplier<ShownSessions> listed =
        () ->
            ShownSessions.of(
                bucket,
                socket.s3("GET", "/" + bucket, sessions, NOTHING).xml("ListSessionsResult"));
    assertEquals(
        ShownSessions.of(
            bucket, root.send("GET", "/" + bucket, sessions).xml("ListSessionsResult")),
        listed.get());
    assertEquals(1, listed.get().sessions().size());
    var ofRoot =
        Map.of("sessions", "", "principal", "arn:aws:iam::" + StartedServer.ACCOUNT + ":root");
    assertEquals(
        Optional.of("true"),
        socket
            .s3("DELETE", "/", ofRoot, NOTHING)
            .xml("EndSessionsResult")
            .childText("IsConfirmed"));
    assertEquals(List.of(), listed.get().sessions());
  }
}
