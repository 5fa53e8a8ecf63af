package coffer.node.rekey;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * What has leaked, and where its data goes.
 *
 * @param keyArn a KMS key; null for the root key, and with it all KMS keys
 * @param targetArn null if the data stays under its key
 */
record Leak(@Nullable String keyArn, @Nullable String targetArn) {
  static final Leak ROOT_KEY = new Leak(null, null);

  Leak {
    if (keyArn == null && targetArn != null) {
      throw new IllegalArgumentException("only the objects of a single key can move to another");
    }
  }

  @JsonIgnore
  boolean isOfRootKey() {
    return keyArn == null;
  }

  boolean covers(String arn) {
    return keyArn == null || keyArn.equals(arn);
  }
}
