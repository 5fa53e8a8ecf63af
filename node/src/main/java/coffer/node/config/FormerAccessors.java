package coffer.node.config;

import coffer.http.acl.ObjectOwnership;
import coffer.http.identity.ConfiguredIdentities.Credentials;
import coffer.http.logfile.Rotation;

/**
 * Accessors with the return types of release 0.2.0. The compiler gives a record that implements
 * them the bridge methods to which programs compiled for that release link.
 */
final class FormerAccessors {
  private FormerAccessors() {}

  interface OfSettings {
    Rotation audit();

    ObjectOwnership newBucketOwnership();
  }

  interface OfAccessLog {
    Rotation rotation();
  }

  interface OfRootCredentials {
    Credentials credentials();
  }
}
