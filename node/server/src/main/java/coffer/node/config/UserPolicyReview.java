package coffer.node.config;

import coffer.http.s3.access.UserPolicies;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.stage.Reason;
import coffer.store.identity.ConfiguredIdentities.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validation of the users' policies in the configuration file. A node does not start with a
 * policy that cannot be enforced as written. Data folders that were served with such policies
 * before this check existed are an exception: the policies stay in force, and every start logs
 * them. The file {@code policies-checked} in the folder records that all policies were valid once.
 * Releases that wrote it took any action of SQS, so mistakes in those are only ever logged.
 */
public final class UserPolicyReview {
  private static final Logger LOG = LoggerFactory.getLogger(UserPolicyReview.class);
  private static final String PASSED = "policies-checked";

  private UserPolicyReview() {}

  /**
   * @param folder the data folder, opened and not yet changed by this start
   * @throws StartException naming the user and the error
   */
  public static void run(List<Account> accounts, Path folder) {
    var findings = findings(accounts, UserPolicies::checkWithoutSqs);
    var passed = folder.resolve(PASSED);
    boolean before = Files.exists(folder.resolve("chunks")) && !Files.exists(passed);
    if (!findings.isEmpty() && !before) {
      throw new StartException("the configuration file: " + findings.getFirst());
    }
    for (var finding : findings(accounts, UserPolicies::check)) {
      LOG.warn(
          "{}. It was accepted by an earlier release and stays in force unchanged; correct it in"
              + " the configuration file",
          finding);
    }
    if (findings.isEmpty() && !Files.exists(passed)) {
      try {
        Files.createFile(passed);
      } catch (IOException failed) {
        throw new StartException("cannot use the data folder " + folder + ": " + Reason.of(failed));
      }
    }
  }

  private static List<String> findings(List<Account> accounts, Consumer<PolicyDocument> rules) {
    var findings = new ArrayList<String>();
    for (var account : accounts) {
      for (var user : account.users()) {
        for (var policy : user.policies()) {
          try {
            rules.accept(policy);
          } catch (PolicySyntaxException wrong) {
            findings.add(
                "a policy of user "
                    + user.name()
                    + " in account "
                    + account.id()
                    + ": "
                    + wrong.getMessage());
          }
        }
      }
    }
    return findings;
  }
}
