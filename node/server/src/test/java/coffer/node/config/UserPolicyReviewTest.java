package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.policy.PolicyDocument;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserPolicyReviewTest {
  private static final List<Account> RIGHT = accounts("s3:GetObject");
  private static final List<Account> MISSPELT = accounts("s3:GetObjct");

  @TempDir private Path folder;

  private static List<Account> accounts(String action) {
    var policy =
        PolicyDocument.parse(
            """
            {"Statement":{"Effect":"Deny","Action":"%s","Resource":"*"}}\
            """
                .formatted(action));
    var alice = new User("alice", List.of(), List.of(policy));
    return List.of(new Account("000000000000", List.of(), List.of(alice)));
  }

  @Test
  void newFolderRejectsInvalidPolicies() {
    var refused = assertThrows(StartException.class, () -> UserPolicyReview.run(MISSPELT, folder));
    assertEquals(
        "the configuration file: a policy of user alice in account 000000000000: Policy has invalid"
            + " action: s3:GetObjct",
        refused.getMessage());
  }

  @Test
  void folderThatPassedBeforeThereWereQueuesStillStarts() throws IOException {
    Files.createDirectory(folder.resolve("chunks"));
    UserPolicyReview.run(RIGHT, folder);
    assertDoesNotThrow(() -> UserPolicyReview.run(accounts("sqs:RecieveMessage"), folder));
  }

  /** Until all of them have passed once. */
  @Test
  void existingFolderAcceptsEarlierPolicies() throws IOException {
    Files.createDirectory(folder.resolve("chunks"));
    assertDoesNotThrow(() -> UserPolicyReview.run(MISSPELT, folder));
    assertDoesNotThrow(() -> UserPolicyReview.run(MISSPELT, folder));
    UserPolicyReview.run(RIGHT, folder);
    assertThrows(StartException.class, () -> UserPolicyReview.run(MISSPELT, folder));
  }
}
