package coffer.store.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicationConfigurationTest {
  private static final Destination FAR = new Destination("far", "copy");
  private static final Destination NEAR = new Destination("near", "copy");
  private static final String TO_FAR = "<Bucket>arn:aws:s3:::copy</Bucket>";
  private static final String ON = "<Status>Enabled</Status>";
  private static final String TAG = "<Tag><Key>a</Key><Value>b</Value></Tag>";
  private static final String KMS =
      "<SourceSelectionCriteria><SseKmsEncryptedObjects>"
          + ON
          + "</SseKmsEncryptedObjects></SourceSelectionCriteria>";
  private static final String KEY =
      "<EncryptionConfiguration><ReplicaKmsKeyID>alias/k</ReplicaKmsKeyID></EncryptionConfiguration>";

  private static String rule(int priority, String filter, boolean markers, String to) {
    return """
    <Rule><ID>r%d</ID><Status>Enabled</Status><Priority>%1$d</Priority><Filter>%s</Filter>
    <DeleteMarkerReplication><Status>%s</Status></DeleteMarkerReplication>
    <Destination>%s</Destination></Rule>\
    """
        .formatted(priority, filter, markers ? "Enabled" : "Disabled", to);
  }

  private static String oldRule(String prefix) {
    return "<Rule>%s<Prefix>%s</Prefix><Destination>%s</Destination></Rule>"
        .formatted(ON, prefix, TO_FAR);
  }

  private static String document(String... rules) {
    return "<ReplicationConfiguration><Role>arn:coffer:site:::far</Role>"
        + String.join("", rules)
        + "</ReplicationConfiguration>";
  }

  private static ReplicationConfiguration accepted(String document) {
    var ids = List.of("first", "second").iterator();
    return ReplicationConfiguration.parse(
        ReplicationRequest.checked(document.getBytes(StandardCharsets.UTF_8), ids::next));
  }

  private static void assertRefused(Failure failure, String cause, String document) {
    var refusal = assertThrows(StoreException.class, () -> accepted(document));
    assertEquals(failure, refusal.failure());
    assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal.getMessage());
  }

  private static ObjectInfo version(String key, ObjectEncryption how, Map<String, String> headers) {
    return new ObjectInfo(key, 1, "e", Instant.EPOCH, headers, how, Optional.empty(), List.of());
  }

  private static List<String> ids(List<ReplicationRule> rules) {
    return rules.stream().map(ReplicationRule::id).toList();
  }

  private static List<String> ids(
      ReplicationConfiguration of, String key, Map<String, String> headers) {
    return ids(of.rulesFor(version(key, ObjectEncryption.SSE_S3, headers)));
  }

  @Test
  void highestPriorityDecidesForEachDestination() {
    var rules =
        accepted(
            document(
                rule(1, "", true, TO_FAR),
                rule(3, "<Prefix>logs/</Prefix>", false, TO_FAR),
                rule(2, "", true, "<Bucket>arn:coffer:site:::near/copy</Bucket>")));
    assertEquals(List.of("r3", "r2"), ids(rules, "logs/a", Map.of()));
    assertEquals(List.of("r2", "r1"), ids(rules, "a", Map.of()));
    assertEquals(List.of("r2"), ids(rules.rulesForMarker("logs/a")));
    assertEquals(NEAR, rules.rule("r2").orElseThrow().destination());
  }

  @Test
  void siteMayBeInAPartitionThatTerraformAccepts() {
    var document =
        document(
            rule(1, "", true, TO_FAR),
            rule(2, "", true, "<Bucket>arn:coffer:site:::near/copy</Bucket>"));
    assertEquals(accepted(document), accepted(document.replace(":coffer:", ":aws-coffer:")));
  }

  @Test
  void versionThatHasBeenSentIsFollowedWithoutItsTags() {
    var rules =
        accepted(document(rule(1, "<And><Prefix>a</Prefix>" + TAG + "</And>", false, TO_FAR)));
    var sent = ReplicationState.NONE.with(FAR, ReplicationStatus.COMPLETED);
    assertEquals(List.of("r1"), ids(rules, "a", Map.of(TagSet.HEADER, "c=d&a=b")));
    assertEquals(List.of(), ids(rules, "a", Map.of(TagSet.HEADER, "a=c")));
    assertEquals(List.of("r1"), ids(rules, "a", Map.of(ReplicationState.HEADER, sent.text())));
  }

  @Test
  void versionsUnderKmsGoOnlyWithAKeyOfTheDestination() {
    var version = version("a", ObjectEncryption.kms("arn", false), Map.of());
    assertEquals(List.of(), accepted(document(rule(1, "", true, TO_FAR))).rulesFor(version));
    var selecting = rule(1, "", true, TO_FAR + KEY).replace("</Rule>", KMS + "</Rule>");
    assertEquals(
        Optional.of("alias/k"),
        accepted(document(selecting)).rulesFor(version).getFirst().replicaKmsKey());
  }

  @Test
  void rulesOfTheFirstSchemaGetIdsAndSendMarkers() {
    var rules = accepted(document(oldRule("a&amp;\"ключ\"/"), oldRule("b")));
    assertEquals(List.of("first"), ids(rules.rulesForMarker("a&\"ключ\"/x")));
  }

  @Test
  void statusIsTheWorstOfAllDestinations() {
    var one = ReplicationState.NONE.with(FAR, ReplicationStatus.COMPLETED);
    var two = one.with(NEAR, ReplicationStatus.PENDING);
    assertEquals(Optional.empty(), ReplicationState.NONE.status());
    assertEquals(Optional.of(ReplicationStatus.COMPLETED), one.status());
    assertEquals(Optional.of(ReplicationStatus.PENDING), two.status());
    assertEquals(
        Optional.of(ReplicationStatus.FAILED), two.with(FAR, ReplicationStatus.FAILED).status());
  }

  @Test
  void lifecycleWaitsOnlyForWhatARuleCanStillSend() {
    var rules = accepted(document(rule(1, "", true, TO_FAR)));
    var failed = ReplicationState.NONE.with(FAR, ReplicationStatus.FAILED);
    var plain = Optional.of(version("a", ObjectEncryption.SSE_S3, Map.of()));
    assertTrue(rules.awaits("a", plain, failed));
    assertFalse(
        rules.awaits("a", plain, ReplicationState.NONE.with(NEAR, ReplicationStatus.PENDING)));
    assertFalse(
        rules.awaits(
            "a", Optional.of(version("a", ObjectEncryption.customer("s"), Map.of())), failed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INVALID_ARGUMENT | must name the site | arn:coffer:site:::far | arn:aws:iam::1:role/r
          INVALID_ARGUMENT | Invalid bucket ARN | arn:aws:s3:::copy | arn:minio:replication::1:copy
          INVALID_ARGUMENT | control characters | >r1< | >r&#10;1<
          INVALID_ARGUMENT | negative | >1</Priority | >-1</Priority
          INVALID_REQUEST | Priority must be | <Priority>1</Priority> | ''
          INVALID_REQUEST | without a Filter | <Filter></Filter> | ''
          MALFORMED_DOCUMENT | Filter or a Prefix | <Filter> | <Prefix/><Filter>
          MALFORMED_DOCUMENT | DeleteReplication | <Filter> | <DeleteReplication/><Filter>
          INVALID_TAG | aws: | <Filter> | <Filter><Tag><Key>aws:a</Key><Value/></Tag>
          NOT_SUPPORTED | Account | <Bucket> | <Account>1</Account><Bucket>
          NOT_SUPPORTED | ReplicationTime | <Bucket> | <ReplicationTime>ON</ReplicationTime><Bucket>
          NOT_SUPPORTED | resync | <Filter> | <ExistingObjectReplication>ON</ExistingObjectReplication><Filter>
          """)
  void badElementIsRefusedByName(Failure failure, String cause, String good, String bad) {
    assertRefused(
        failure, cause, document(rule(1, "", true, TO_FAR)).replace(good, bad.replace("ON", ON)));
  }

  @Test
  void contradictionsAreRefused() {
    var first = rule(1, "", true, TO_FAR);
    var refused = Failure.INVALID_REQUEST;
    assertRefused(Failure.INVALID_ARGUMENT, "unique", document(first, first));
    assertRefused(refused, "duplicate priority", document(first, first.replace("r1", "r2")));
    assertRefused(refused, "Either all rules", document(first, oldRule("a")));
    assertRefused(refused, "overlapping", document(oldRule("a/b"), oldRule("a")));
    assertRefused(refused, "Tag filter", document(rule(1, TAG, true, TO_FAR)));
    assertRefused(
        refused, "Duplicate Tag", document(rule(1, "<And>" + TAG + TAG + "</And>", false, TO_FAR)));
    assertRefused(refused, "must be Enabled", document(rule(1, "", true, TO_FAR + KEY)));
    assertRefused(
        refused, "ReplicaKmsKeyID must", document(first.replace("</Rule>", KMS + "</Rule>")));
  }
}
