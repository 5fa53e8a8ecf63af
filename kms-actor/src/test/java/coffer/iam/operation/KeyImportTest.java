package coffer.iam.operation;

import static coffer.iam.operation.IamFixture.ACCOUNT;
import static coffer.iam.operation.IamFixture.document;
import static coffer.iam.operation.IamFixture.structure;
import static coffer.iam.operation.IamFixture.structures;
import static coffer.iam.operation.IamFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.iam.IamException.Code;
import coffer.iam.record.AccessKey;
import coffer.iam.record.Identity.Kind;
import coffer.policy.PermissionHolder;
import coffer.policy.Principal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyImportTest {
  private static final String SECRET = "eight-ü+";
  private static final String READING =
      document("{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}");

  private final IamFixture fixture = new IamFixture();

  KeyImportTest() {

    fixture.createUser("ann");
  }

  private static String[] key(String id, String... more) {
    var usual = Stream.of("UserName", "ann", "AccessKeyId", id, "SecretAccessKey", SECRET);
    return Stream.concat(usual, Stream.of(more)).toArray(String[]::new);
  }

  private String change(String id, String... more) {
    return text(fixture.call(KeyImport.NAME, key(id, more)), "Change");
  }

  private AccessKey stored(String id) {
    return fixture.iam.directory().accessKey(id).orElseThrow().value();
  }

  @Test
  void keyIsCreatedComparedAndUpdated() {
    assertEquals("Created", change("app", "DryRun", "true"));
    assertEquals("Created", change("app"));
    assertEquals(Optional.of(SECRET), fixture.iam.secret(stored("app")));
    var row = fixture.ring.read("iam-key/app").orElseThrow().value();
    assertFalse(new String(row, StandardCharsets.UTF_8).contains("eight"));
    assertEquals("None", change("app"));
    assertEquals("Updated", change("app", "SecretAccessKey", "another-one", "DryRun", "true"));
    assertEquals("None", change("app"));
    assertEquals("Updated", change("app", "Status", "Inactive"));
    assertFalse(stored("app").active());
  }

  @Test
  void termsSurviveOtherChanges() {
    change("app", "PolicyDocument", READING, "Expiration", "1970-01-01T00:00:01Z");
    fixture.call("UpdateAccessKey", "UserName", "ann", "AccessKeyId", "app", "Status", "Active");
    fixture.call("UpdateUser", "UserName", "ann", "NewUserName", "anna");
    assertEquals(new AccessKey.Terms(READING, 1000L, ""), stored("app").terms());
    var user = fixture.iam.directory().identity(Kind.USER, ACCOUNT, "anna").orElseThrow().value();
    assertNotEquals(
        PermissionHolder.of(fixture.user("anna")),
        PermissionHolder.of(fixture.iam.principals().user(user, stored("app"))));
  }

  @Test
  void importedKeysDoNotCountAndAreAllListed() {
    var ids = List.of("APP", "App", "Zed", "app");
    ids.forEach(this::change);
    var listed = new ArrayList<String>();
    var page = fixture.call("ListAccessKeys", "UserName", "ann", "MaxItems", "1");
    while (true) {
      listed.add(text(structures(page, "AccessKeyMetadata").getFirst(), "AccessKeyId"));
      if (text(page, "IsTruncated").equals("false")) {
        break;
      }
      var marker = text(page, "Marker");
      page = fixture.call("ListAccessKeys", "UserName", "ann", "MaxItems", "1", "Marker", marker);
    }
    assertEquals(ids, listed);
    fixture.call("CreateAccessKey", "UserName", "ann");
    fixture.call("CreateAccessKey", "UserName", "ann");
    assertEquals(Code.LimitExceeded, fixture.refused("CreateAccessKey", "UserName", "ann"));
  }

  @Test
  void idInUseIsNotTakenOver() {
    var made = fixture.call("CreateAccessKey", "UserName", "ann");
    fixture.createUser("bob");
    change("of-bob", "UserName", "bob");
    for (var id : List.of(text(structure(made, "AccessKey"), "AccessKeyId"), "of-bob", "of-file")) {
      assertEquals(Code.EntityAlreadyExists, fixture.refused(KeyImport.NAME, key(id)), id);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AccessKeyId, ab, ValidationError",
    "AccessKeyId, 'a,b', ValidationError",
    "AccessKeyId, 'abc ', ValidationError",
    "AccessKeyId, a\tb, ValidationError",
    "AccessKeyId, ASIAIOSFODNN7EXAMPLE, ValidationError",
    "SecretAccessKey, 1234567, ValidationError",
    "Expiration, tomorrow, ValidationError",
    "Status, on, ValidationError",
    "PolicyDocument, {}, MalformedPolicyDocument",
    "UserName, nobody, NoSuchEntity",
    "UserName, fixed, UnmodifiableEntity"
  })
  void badInputStoresNothing(String name, String value, Code expected) {
    assertEquals(expected, fixture.refused(KeyImport.NAME, key("app", name, value)));
    assertEquals(List.of(), fixture.ring.scan("iam-key/"));
  }

  @Test
  void onlyTheOperatorsAccountWithThePermissionLearnsOfIds() {
    var creating = document("{'Effect':'Allow','Action':'iam:CreateAccessKey','Resource':'*'}");
    fixture.call("PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", creating);
    for (var caller : List.of(Principal.root("111111111111"), fixture.user("ann"))) {
      assertEquals(Code.AccessDenied, fixture.refused(caller, KeyImport.NAME, key("of-file")));
    }
  }
}
