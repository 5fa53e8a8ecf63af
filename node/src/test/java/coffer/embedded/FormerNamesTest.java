package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.http.acl.ObjectOwnership;
import coffer.http.identity.ConfiguredIdentities.Account;
import coffer.http.identity.ConfiguredIdentities.Credentials;
import coffer.http.identity.ConfiguredIdentities.User;
import coffer.http.logfile.Rotation;
import coffer.store.identity.ConfiguredIdentities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The types that have two names behave as the records and the enum of release 0.2.0 did. */
final class FormerNamesTest {
  private static Account account(String secret) {
    var keys = List.of(new Credentials("AKID", secret));
    return new Account("1", List.of(), List.of(new User("alice", keys, List.of())));
  }

  @Test
  void valuesAreEqualUnderBothNames() {
    var former = account("secret");
    var present = ConfiguredIdentities.Account.from(former);
    assertEquals(former, present);
    assertEquals(present, former);
    assertEquals(former.hashCode(), present.hashCode());
    assertNotEquals(account("another"), present);

    var rotation = new coffer.logfile.Rotation(1, Duration.ZERO, 2);
    assertEquals(new Rotation(1, Duration.ZERO, 2), rotation);
    assertNotEquals(new Rotation(1, Duration.ZERO, 3), rotation);
  }

  @Test
  void textHasNoSecret() {
    assertEquals(
        "Account[id=1, rootKeys=[], users=[User[name=alice, keys=[Credentials[AKID]],"
            + " policies=[]]]]",
        account("secret").toString());
  }

  @Test
  void ownershipHasTheConstantsOfTheEnum() {
    assertEquals(
        List.of(
            ObjectOwnership.BUCKET_OWNER_ENFORCED,
            ObjectOwnership.BUCKET_OWNER_PREFERRED,
            ObjectOwnership.OBJECT_WRITER,
            ObjectOwnership.NONE),
        List.of(ObjectOwnership.values()));
    ObjectOwnership writer = ObjectOwnership.OBJECT_WRITER;
    assertEquals(writer, ObjectOwnership.valueOf(writer.name()));
    assertEquals(Optional.of(writer), ObjectOwnership.ofValue(writer.value()));
  }
}
