package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.LifecycleConfiguration;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.event.EventDocuments;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RestoredBucketsTest {
  private static final Bucket SAVED =
      Samples.bucket("photos", 1)
          .withDocument(EventDocuments.NOTIFICATION, Optional.of("<NotificationConfiguration/>"))
          .withDocument(EventDocuments.REPLICATION, Optional.of("<ReplicationConfiguration/>"));
  private static final String DENY = "'Effect':'Deny','Principal':'*','Action':'s3:*',";
  private static final String GRANT = DENY.replace("Deny", "Allow") + "'Resource':'~photos/*'";

  private static Bucket restored(Bucket saved, String name, Optional<Bucket> today)
      throws IOException {
    var from = new NodeCall.From("region", false);
    return RestoredBuckets.made(
        saved, new NodeCall.OpenBucket(from, saved.name(), name, null, 0, true), today);
  }

  private static Bucket copy(Bucket saved) throws IOException {
    return restored(saved, "copy", Optional.empty());
  }

  /** With single quotes for double ones, and a tilde for the start of an ARN. */
  private static Optional<String> policy(String... statements) {
    return Optional.of(
        ("{'Version':'2012-10-17','Statement':[{" + String.join("},{", statements) + "}]}")
            .replace('\'', '"')
            .replace("~", "arn:aws:s3:::"));
  }

  @Test
  void onlyTheBucketOfTheSameNameNotifiesReplicatesAndGrants() throws IOException {
    var saved = SAVED.withPolicy(policy(GRANT));
    assertEquals(
        saved.configuration(), restored(saved, "photos", Optional.empty()).configuration());
    assertFalse(EventDocuments.any(copy(saved)));
    assertEquals(Optional.empty(), copy(saved).policy());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'Resource':'~photos/photos/*' | 'Resource':['~copy/photos/*']",
        "'Resource':['~photos','~photos*'] | 'Resource':['~copy','~copy*']",
        "'NotResource':'~photos/open/*' | 'NotResource':['~copy/open/*']",
        "'Resource':'*' | 'Resource':['*']",
        "'Resource':'~pho*' | 'Resource':'~copy*'"
      })
  void denialsGetTheNewName(String before, String after) throws IOException {
    assertEquals(
        policy(DENY + after), copy(SAVED.withPolicy(policy(GRANT, DENY + before))).policy());
  }

  @Test
  void copyKeepsAllOtherSettings() throws IOException {
    var saved =
        SAVED
            .withPublicAccessBlock(Optional.of(PublicAccessBlock.ALL))
            .withTags(Map.of("class", "secret"));
    var kept = List.of("object-lock", "ownershipControls", "blockedEncryption", "abac", "quota");
    for (var name : kept) {
      saved = saved.withDocument(name, Optional.of(name));
    }
    var copy = copy(saved);
    kept.forEach(name -> assertEquals(Optional.of(name), copy.document(name)));
    assertEquals(saved.publicAccessBlock(), copy.publicAccessBlock());
    assertEquals(saved.tags(), copy.tags());
  }

  @Test
  void whatWasClosedAfterTheBackupIsClosedInTheCopy() throws IOException {
    var old = "'Sid':'a'," + DENY + "'Resource':['~%s/a']";
    var saved = ObjectOwnership.OBJECT_WRITER.in(SAVED).withPolicy(policy(old.formatted("photos")));
    var today =
        SAVED
            .withPublicAccessBlock(Optional.of(PublicAccessBlock.ALL))
            .withPolicy(policy("'Sid':'a'," + DENY + "'Resource':'~photos/b'"));
    var copy = restored(saved, "copy", Optional.of(today));
    assertEquals(policy(old.formatted("copy"), DENY + "'Resource':['~copy/b']"), copy.policy());
    assertEquals(Optional.of(PublicAccessBlock.ALL), copy.publicAccessBlock());
    assertFalse(ObjectOwnership.hasAcls(copy));
    assertEquals(
        policy(old.formatted("copy")), restored(saved, "copy", Optional.of(saved)).policy());
  }

  @Test
  void denialsThatDoNotFitStopTheRestore() {
    var saved =
        SAVED.withPolicy(policy(DENY + "'Resource':[" + "'~photos',".repeat(500) + "'~photos']"));
    assertThrows(IOException.class, () -> restored(saved, "c".repeat(63), Optional.empty()));
  }

  @Test
  void onlyTheBucketAndItsCopiesTakeItsObjects() throws IOException {
    assertTrue(RestoredBuckets.takes(SAVED, SAVED));
    assertTrue(RestoredBuckets.takes(copy(SAVED), SAVED));
    assertFalse(RestoredBuckets.takes(Samples.bucket("public", 2), SAVED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"photos", "copy"})
  void lifecycleRulesComeBackDisabled(String name) throws IOException {
    var rules =
        "<LifecycleConfiguration><Rule><ID>Enabled</ID><Filter><Prefix>a</Prefix></Filter>"
            + "<Status>%s</Status><Expiration><Days>1</Days></Expiration></Rule>"
            + "</LifecycleConfiguration>";
    var saved = SAVED.withLifecycle(Optional.of(rules.formatted("Enabled")));
    assertEquals(
        LifecycleConfiguration.parse(rules.formatted("Disabled")),
        LifecycleConfiguration.parse(
            restored(saved, name, Optional.empty()).lifecycle().orElseThrow()));
  }
}
