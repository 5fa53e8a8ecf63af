package coffer.node.importer.iam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.record.Identity.Kind;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IamImportTest {
  private static final String GET = "s3:GetObject";
  private static final String PUT = "s3:PutObject";

  private final MemoryTarget target = new MemoryTarget();
  private final SampleExport export = new SampleExport();
  private final Path folder;

  IamImportTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
  }

  private RecordedReport run(IamClient client, boolean dry) throws IOException {
    var report = new RecordedReport();
    IamImport.read(export.writeTo(folder)).withRoot(SampleExport.ROOT).run(client, dry, report);
    assertFalse(report.toString().contains(SampleExport.SECRET));
    return report;
  }

  private RecordedReport run() throws IOException {
    return run(new IamClient(target::call), false);
  }

  private static void assertHas(List<String> lines, String start, String part) {
    assertTrue(
        lines.stream().anyMatch(line -> line.startsWith(start) && line.contains(part)),
        () -> String.join("\n", lines));
  }

  private static String statement(String effect, String resource) {
    return "{'Effect':'%s','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::%s']}"
        .formatted(effect, resource);
  }

  @Test
  void dryRunWritesNothingAndReportsTheSame() throws IOException {
    long before = target.ring.revision();
    var dry = run(new IamClient(target::call), true);
    assertEquals(before, target.ring.revision());
    assertEquals(dry, run());
    long after = target.ring.revision();
    assertEquals(List.of(), run().planned());
    assertEquals(after, target.ring.revision());
  }

  @Test
  void lostDenialDisablesUsersMembersAndServiceAccounts() throws IOException {
    export.with(
        "svcaccts",
        "bob-odd",
        "{'parent':'bob','secretKey':'made-up-x','status':'on','sessionPolicy':{'Statement':"
            + "[{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::${ldap:user}/*'}]}}");
    var left = run().leftBehind();
    assertHas(left, "policy by-group", "aws:groups");
    assertHas(left, "user intern", "stay inactive");
    assertHas(left, "service account bob-odd", "stays inactive");
    for (var id : List.of("erin", "erin-app", "intern", "bob-odd", "gone", "gone-app", "bob-off")) {
      assertFalse(target.iam.directory().accessKey(id).orElseThrow().value().active(), id);
    }
    assertTrue(target.allows("bob-plain", GET, "data/x"));
  }

  @Test
  void whatCannotBeCarriedOverIsReported() throws IOException {
    export.files.put("iam-assets/roles.json", "{}");
    export
        .with("stsuser_mappings", "uid=kim", "{'version':1,'policy':'readwrite','ttl':1}")
        .with("group_mappings", "cn=ops", "{'version':1,'policy':'readonly'}")
        .with(
            "svcaccts",
            "of-kim",
            "{'parent':'uid=lee','secretKey':'made-up-x','status':'on','claims':{'ldapUser':'x'}}");
    var left = run().leftBehind();
    assertHas(left, "file iam-assets/roles.json", "does not know");
    assertHas(left, "field ttl", "does not know");
    assertHas(left, "user uid=kim", "readwrite");
    assertHas(left, "group cn=ops", "readonly");
    assertHas(left, "service account of-kim", "LDAP");
    assertHas(left, "policy consoleAdmin", "admin:*");
    assertHas(left, "access key ASIAIOSFODNN7EXAMPLE", "temporary credentials");
    assertTrue(target.iam.directory().accessKey("of-kim").isEmpty());
  }

  @Test
  void serviceAccountsOfRootNeedItsName() throws IOException {
    var report = new RecordedReport();
    IamImport.read(export.writeTo(folder)).run(new IamClient(target::call), false, report);
    assertHas(report.leftBehind(), "user rootadmin", "COFFER_SOURCE_ACCESS_KEY_ID=rootadmin");
    assertFalse(target.allows("root-app", GET, "data/x"));
    run();
    assertTrue(target.allows("root-app", PUT, "data/x"));
    assertFalse(target.allows("root-app", "iam:CreateUser", "*"));
    assertFalse(target.allows("root-read", PUT, "data/x"));
    assertTrue(target.allows("root-read", GET, "home/rootadmin/x"));
  }

  @Test
  void renamedUserKeepsItsKeyAndItsHome() throws IOException {
    assertHas(run().notes(), "user svc:ci#1", "becomes svc_ci_1-");
    assertTrue(target.allows("svc:ci#1", PUT, "home/svc:ci#1/x"));
    var name = target.identities.accessKey("svc:ci#1").orElseThrow().principal().name();
    assertFalse(target.allows("svc:ci#1", PUT, "home/" + name + "/x"));
    assertTrue(target.allows("alice", PUT, "home/alice/x"));
    assertFalse(target.allows("Alice", PUT, "home/alice/x"));
    assertTrue(target.allows("Alice", PUT, "data/x"));
  }

  @Test
  void whatTheImportDidNotCreateIsNotChanged() throws IOException {
    var own = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}}";
    target.call("CreateUser", Map.of("UserName", "bob"));
    target.call("CreateGroup", Map.of("GroupName", "staff"));
    target.call("CreatePolicy", Map.of("PolicyName", "readonly", "PolicyDocument", own));
    target.call("CreateUser", Map.of("UserName", "other"));
    target.call(
        "ImportAccessKey",
        Map.of("UserName", "other", "AccessKeyId", "carol", "SecretAccessKey", "of-another"));
    var rows = target.ring.scan("iam");
    var left = run().leftBehind();
    assertHas(left, "user bob", "no import created");
    assertHas(left, "access key carol", "is in use");
    for (var row : rows) {
      assertEquals(row.version(), target.ring.read(row.id()).orElseThrow().version(), row.id());
    }
    assertTrue(target.identities.accessKey("bob-plain").isEmpty());
    assertFalse(target.allows("alice", PUT, "data/x"));
    assertFalse(target.allows("dave", GET, "data/secret/x"));
    assertTrue(target.allows("dave", GET, "data/x"));

    target.call("AddUserToGroup", Map.of("UserName", "alice", "GroupName", "staff"));
    target.call("CreateAccessKey", Map.of("UserName", "alice"));
    var arn = "arn:aws:iam::" + MemoryTarget.ACCOUNT + ":policy/readonly";
    target.call("AttachUserPolicy", Map.of("UserName", "alice", "PolicyArn", arn));
    assertEquals(List.of(), run().planned());
  }

  @Test
  void limitsOfSizeAndNumberAreWorkedAround() throws IOException {
    export.withPolicy(
        "several",
        IntStream.range(0, 600)
                .mapToObj(at -> statement("Allow", "data/p" + at + "/*"))
                .collect(Collectors.joining(","))
            + ","
            + statement("Deny", "data/p599/x*"));
    var names = new ArrayList<String>();
    for (int at = 10; at < 22; at++) {
      names.add("p" + at);
      export
          .withPolicy("p" + at, statement("Allow", "b" + at + "/*"))
          .with("groups", "g" + at, "{'status':'enabled','members':['diag']}")
          .with("group_mappings", "g" + at, "{'policy':'p" + at + "'}");
    }
    export.with("user_mappings", "frank", "{'policy':'" + String.join(",", names) + "'}");
    assertHas(run().notes(), "policy several", "too long for one policy");
    for (int at = 0; at < 600; at++) {
      assertTrue(target.allows("big", GET, "data/p" + at + "/a"));
    }
    assertFalse(target.allows("big", GET, "data/p599/x"));
    for (int at = 10; at < 23; at++) {
      assertEquals(at < 22, target.allows("frank", GET, "b" + at + "/a"));
      assertEquals(at < 22, target.allows("diag", GET, "b" + at + "/a"));
    }
    assertEquals(List.of(), run().planned());
  }

  @Test
  void laterExportChangesOnlyWhatDiffers() throws IOException {
    run();
    export
        .with("users", "carol", "{'secretKey':'made-up-anew','status':'enabled'}")
        .with("users", "frank", "")
        .with("user_mappings", "frank", "")
        .with("svcaccts", "bob-plain", "");
    assertEquals(
        List.of(
            "deactivation of access key bob-plain, which the export no longer gives bob",
            "deactivation of access key frank, which the export no longer gives frank",
            "change of access key carol of user carol"),
        run().planned());
    assertEquals("made-up-anew", target.identities.accessKey("carol").orElseThrow().secret());
    for (int version = 0; version < 6; version++) {
      export.withPolicy("several", statement("Allow", "v" + version + "/*"));
      assertEquals(List.of("new version of policy several"), run().planned());
      assertTrue(target.allows("big", GET, "v" + version + "/a"));
    }
  }

  @Test
  void exportOfAnotherStoreRetiresNoKey() throws IOException {
    run();
    export.files.replaceAll((name, content) -> "{}");
    assertHas(run().notes(), "user alice", "stay active");
    assertTrue(target.allows("alice", GET, "data/x"));
  }

  /** Each run ends after one more write than the last, and the next goes on from there. */
  private void runInSteps(Runnable check) throws IOException {
    for (int run = 1; ; run++) {
      var writes = new AtomicInteger(run);
      var dying =
          new IamClient(
              (action, parameters) -> {
                boolean reads =
                    action.matches("(Get|List).*") || "true".equals(parameters.get("DryRun"));
                if (!reads && writes.getAndDecrement() == 0) {
                  throw MemoryTarget.refusal("Gone", "the end");
                }
                var answer = target.call(action, parameters);
                check.run();
                return answer;
              });
      try {
        run(dying, false);
        return;
      } catch (StartException stopped) {
        assertTrue(String.valueOf(stopped.getMessage()).contains("Gone: the end"));
      }
    }
  }

  @Test
  void noStepGivesMoreRightsThanMinio() throws IOException {
    Runnable check =
        () -> {
          for (var id : List.of("bob", "bob-plain", "dave")) {
            assertFalse(target.allows(id, GET, "data/secret/x"), id);
          }
        };
    runInSteps(check);
    // The denial moves from the group to the users, so it is gone between two calls.
    export
        .with("group_mappings", "staff", "")
        .with("user_mappings", "bob", "{'policy':'readwrite,no-secrets'}")
        .with("user_mappings", "dave", "{'policy':'data-all,no-secrets'}");
    runInSteps(check);
    assertTrue(target.allows("bob-plain", GET, "data/x") && target.allows("dave", GET, "data/x"));
    assertEquals(List.of(), run().planned());
  }

  @Test
  void refusalOfKeysComesBeforeAnyWrite() {
    var client =
        new IamClient(
            (action, parameters) -> {
              if (action.equals("ImportAccessKey")) {
                throw MemoryTarget.refusal("AccessDenied", "not iam:ImportAccessKey");
              }
              return target.call(action, parameters);
            });
    var refused = assertThrows(StartException.class, () -> run(client, false));
    assertTrue(String.valueOf(refused.getMessage()).contains("iam:ImportAccessKey"));
    assertEquals(0, target.iam.directory().count(Kind.USER, MemoryTarget.ACCOUNT));
  }
}
