package coffer.node.cluster.credentials;

import coffer.policy.Principal;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.Identities;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The configured identities, with the root credentials of the last rotation. Thread-safe. */
final class RotatedIdentities implements Identities {
  private final RootCredentialsRow row;
  private final Function<Credentials, Identities> configured;
  private volatile Known known;

  /** The identities as of a revision of the key ring. */
  private record Known(long revision, Credentials root, Identities identities) {}

  /**
   * @param initial the credentials until a rotation is known
   * @param configured the identities for given root credentials
   */
  RotatedIdentities(
      RootCredentialsRow row, Credentials initial, Function<Credentials, Identities> configured) {
    this.row = row;
    this.configured = configured;
    this.known = new Known(-1, initial, configured.apply(initial));
  }

  Credentials root() {
    return current().root();
  }

  private Known current() {
    var last = known;
    long revision = row.ring().revision();
    if (last.revision() == revision) {
      return last;
    }
    var root = row.read().orElse(last.root());
    var next =
        new Known(
            revision, root, root.equals(last.root()) ? last.identities() : configured.apply(root));
    known = next;
    return next;
  }

  @Override
  public Optional<AccessKey> accessKey(String accessKeyId) {
    return current().identities().accessKey(accessKeyId);
  }

  @Override
  public boolean hasKey(Principal holder, Predicate<AccessKey> test) {
    return current().identities().hasKey(holder, test);
  }

  @Override
  public Optional<Principal> principal(String arn) {
    return current().identities().principal(arn);
  }
}
