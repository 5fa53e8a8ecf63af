package coffer.node.start;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The accounts of the configuration file, together with the root credentials. */
record ConfiguredAccounts(List<Account> accounts) {
  static ConfiguredAccounts of(NodeConfiguration settings, Credentials rootCredentials) {
    var byId = new LinkedHashMap<String, Account>();
    byId.put(
        settings.account(), new Account(settings.account(), List.of(rootCredentials), List.of()));
    for (var account : settings.accounts()) {
      byId.merge(account.id(), account, ConfiguredAccounts::joined);
    }
    return new ConfiguredAccounts(List.copyOf(byId.values()));
  }

  private static Account joined(Account one, Account other) {
    var keys = new ArrayList<>(one.rootKeys());
    keys.addAll(other.rootKeys());
    var users = new ArrayList<>(one.users());
    users.addAll(other.users());
    return new Account(one.id(), keys, users);
  }

  Set<String> ids() {
    return accounts.stream().map(Account::id).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * @throws StartException if the accounts contradict each other
   */
  ConfiguredIdentities identities() {
    try {
      return new ConfiguredIdentities(accounts);
    } catch (IllegalArgumentException wrong) {
      throw new StartException("the configuration file: " + wrong.getMessage());
    }
  }
}
