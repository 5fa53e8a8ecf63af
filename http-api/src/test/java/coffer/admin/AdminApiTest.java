package coffer.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests of the course of a call, between two APIs that forward to each other in memory. */
final class AdminApiTest {
  record Part(String name) {}

  record Change(
      String drive, @Nullable String password, boolean force, int count, List<Part> parts) {
    Change {
      if (count < 0) {
        throw new IllegalArgumentException("count must not be negative");
      }
    }
  }

  private static final AdminNode ONE = new AdminNode("11111111aaaa", "a", "host:1", "http://one");
  private static final AdminNode TWO = new AdminNode("22222222aaaa", "b", "host:2", "http://two");
  private static final AdminCaller ALICE =
      new AdminCaller(Map.of("userName", "alice"), "192.0.2.1", "test", "r1");
  private static final AdminRoute<Change, String> CHANGE =
      AdminRoute.post("change", "Change", Change.class, String.class).secret("password");
  private static final AdminRoute<AdminRoute.None, String> KEY =
      AdminRoute.post("key", "ShowKey", AdminRoute.None.class, String.class).localOnly();
  private static final AdminRoute<AdminRoute.None, String> WAIT =
      AdminRoute.post("wait", "Wait", AdminRoute.None.class, String.class).stream();

  private final List<AdminRecord> ofOne = new CopyOnWriteArrayList<>();
  private final List<AdminRecord> ofTwo = new CopyOnWriteArrayList<>();
  private final AdminApi two = api(new AdminNodes.Standalone(TWO), ofTwo);
  private final AdminApi one =
      api(
          new AdminNodes() {
            @Override
            public AdminNode self() {
              return ONE;
            }

            @Override
            public List<AdminNode> all() {
              return List.of(ONE, TWO);
            }

            @Override
            public AdminReader forward(AdminNode to, AdminRequest request) {
              return two.fromPeer(request, ONE.id());
            }
          },
          ofOne);

  private static AdminApi api(AdminNodes nodes, List<AdminRecord> records) {
    var api = new AdminApi("000000000000", nodes, records::add);
    api.add(CHANGE, (change, call) -> call.self().zone() + call.isLocal() + change.parts());
    api.add(KEY, (_, _) -> "key");
    api.addStream(WAIT, (_, call, _) -> call.awaitEnd());
    return api;
  }

  @AfterEach
  void close() {
    one.close();
    two.close();
  }

  private static AdminRequest request(String method, String target, String body) {
    return AdminRequest.of(
        method,
        AdminRoute.PREFIX + target,
        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
        ALICE);
  }

  private static String text(AdminAnswer answer) {
    return AdminJson.output(answer.whole(), String.class);
  }

  private static AdminException refusal(AdminAnswer answer) {
    return assertThrows(AdminException.class, answer::whole);
  }

  @Test
  void monitoringSeesNoObjectNamesOnAnyNode() {
    var route =
        AdminRoute.get(
            "replication", "GetBucketReplicationStatus", AdminRoute.None.class, Object.class);
    var rule = Map.of("failed", 7, "lastRefusal", "salaries: no", "lastOutage", "PUT /salaries");
    List.of(one, two).forEach(api -> api.add(route, (_, _) -> Map.of("rule", List.of(rule))));
    AdminApi.Permissions monitoring =
        action -> Optional.of("denied").filter(_ -> !action.matches("coffer:(Get|List).*"));
    for (var target : List.of("replication", "replication?node=" + TWO.id())) {
      var request = request("GET", target, "");
      var redacted = new String(one.fromPort(request, monitoring).whole(), StandardCharsets.UTF_8);
      assertTrue(redacted.contains("7") && !redacted.contains("salaries"), redacted);
      var whole = new String(one.fromSocket(request).whole(), StandardCharsets.UTF_8);
      assertTrue(whole.contains("salaries: no"), whole);
    }
  }

  @Test
  void inputIsNeverIgnoredAndErrorsQuoteNoValue() {
    Map.of(
            "", "the parameter drive is missing",
            "{'drive':'d','pasword':'hunter2'}", "Change has no parameter pasword",
            "{'drive':'d','count':'hunter2'}", "the value of count is not valid",
            "{'drive':'d','count':1.5}", "the value of count is not valid",
            "{'drive':'d','count':-1}", "count must not be negative",
            "{'drive':'d','parts':[{}]}", "the parameter name is missing",
            "{'drive':'d','parts':[null]}", "a list has null as an element",
            "{'drive':'d','drive':'e'}", "the body is not valid JSON",
            "{'drive':hunter2", "the body is not valid JSON",
            "['hunter2']", "the body is not one JSON object")
        .forEach(
            (body, message) ->
                assertEquals(
                    new AdminException.Body(400, "InvalidArgument", message),
                    refusal(one.fromSocket(request("POST", "change", body))).body(),
                    body));
    assertEquals(
        400,
        refusal(one.fromSocket(request("POST", "change?force=true", "{'drive':'d'}"))).status());
    assertEquals(405, refusal(one.fromSocket(request("GET", "change", ""))).status());
    assertEquals(
        AdminException.NOT_SUPPORTED, refusal(one.fromSocket(request("GET", "other", ""))).code());
    assertThrows(AdminException.class, () -> request("GET", "nodes?node=a&node=b", ""));
    assertFalse(ofOne.toString().contains("hunter2"));
  }

  @Test
  void everyNameOfANodeReachesIt() {
    for (var word : List.of("22222222", "22222222aaaa", "b/22222222", "host:2", "http://two")) {
      assertEquals(
          "bfalse[]",
          text(one.fromSocket(request("POST", "change?node=" + word, "{'drive':'d'}"))),
          word);
    }
    assertEquals(
        "atrue[]", text(one.fromSocket(request("POST", "change?node=11111111", "{'drive':'d'}"))));
    for (var word : List.of("", "2", "a/22222222")) {
      assertEquals(
          "NoSuchNode",
          refusal(one.fromSocket(request("GET", "nodes?node=" + word, ""))).code(),
          word);
    }
    assertThrows(
        AdminException.class,
        () ->
            AdminNode.named("22222222", List.of(TWO, new AdminNode("22222222bbbb", "a", "", ""))));
  }

  @Test
  void forwardedChangeIsRecordedByBothNodesAndAReadByOne() {
    var _ =
        one.fromPort(
                request("POST", "change?node=22222222", "{'drive':'d','password':'hunter2'}"),
                AdminApi.Permissions.ALL)
            .whole();
    var _ = one.fromSocket(request("GET", "nodes?node=22222222", "")).whole();
    var shown = Map.of("drive", "d", "force", false, "count", 0, "parts", List.of());
    assertEquals(
        new AdminRecord(
            "Change",
            false,
            ALICE,
            shown,
            Map.of("channel", "port", "forwardedTo", TWO.id()),
            null),
        ofOne.getFirst());
    assertEquals(
        List.of(
            new AdminRecord(
                "Change",
                false,
                ALICE,
                shown,
                Map.of("channel", "peer", "forwardedBy", ONE.id()),
                null)),
        ofTwo);
    assertEquals("ListNodes", ofOne.get(1).operation());
  }

  @Test
  void deniedCallIsRecordedAndGoesNowhere() {
    var refused =
        refusal(
            one.fromPort(
                request("POST", "change?node=nobody", "{'drive':'d'}"),
                action -> Optional.of("no " + action)));
    assertEquals(new AdminException.Body(403, "AccessDenied", "no coffer:Change"), refused.body());
    assertEquals(refused.body(), ofOne.getFirst().error());
  }

  @Test
  void localOperationIsServedOnlyOnItsOwnSocket() {
    assertEquals("key", text(one.fromSocket(request("POST", "key", ""))));
    for (var answer :
        List.of(
            one.fromPort(request("POST", "key", ""), AdminApi.Permissions.ALL),
            one.fromSocket(request("POST", "key?node=22222222", "")),
            two.fromPeer(request("POST", "key", ""), ONE.id()))) {
      assertEquals("LocalOnly", refusal(answer).code());
    }
  }

  @Test
  void callersOnThePortCannotFillTheSocket() {
    for (int count = 0; count < AdminApi.STREAMS_MAX; count++) {
      assertTrue(one.fromPort(request("POST", "wait", ""), AdminApi.Permissions.ALL).isStream());
    }
    assertEquals(
        "SlowDown",
        refusal(one.fromPort(request("POST", "wait", ""), AdminApi.Permissions.ALL)).code());
    assertTrue(one.fromSocket(request("POST", "wait", "")).isStream());
    assertEquals(
        "afalse[]",
        text(one.fromPort(request("POST", "change", "{'drive':'d'}"), AdminApi.Permissions.ALL)));
  }

  @Test
  void callsThatNeedNoPermissionCannotFillThePort() {
    var gate = new CompletableFuture<String>();
    one.add(
        AdminRoute.get("open", "GetOpen", AdminRoute.None.class, String.class)
            .with(AdminRoute.Trait.UNRESTRICTED),
        (_, _) -> gate.join());
    var answers =
        Stream.generate(() -> one.fromPort(request("GET", "open", ""), Optional::of))
            .limit(AdminApi.CALLS_MAX + 1)
            .toList();
    assertEquals("SlowDown", refusal(answers.getLast()).code());
    assertEquals(
        "afalse[]",
        text(one.fromPort(request("POST", "change", "{'drive':'d'}"), AdminApi.Permissions.ALL)));
    gate.complete("open");
  }

  @Test
  void changeCannotHaveANameThatMonitorsMayUse() {
    assertThrows(
        IllegalArgumentException.class,
        () ->
            one.add(
                AdminRoute.post("x", "GetRidOfDrive", Part.class, Part.class), (part, _) -> part));
  }
}
