package coffer.http.acl;

import java.util.Optional;

/**
 * {@link coffer.store.acl.ObjectOwnership} under its name in release 0.2.0. The constants are those
 * of that enum, which is the only implementation.
 */
public interface ObjectOwnership {
  ObjectOwnership BUCKET_OWNER_ENFORCED = coffer.store.acl.ObjectOwnership.BUCKET_OWNER_ENFORCED;
  ObjectOwnership BUCKET_OWNER_PREFERRED = coffer.store.acl.ObjectOwnership.BUCKET_OWNER_PREFERRED;
  ObjectOwnership OBJECT_WRITER = coffer.store.acl.ObjectOwnership.OBJECT_WRITER;
  ObjectOwnership NONE = coffer.store.acl.ObjectOwnership.NONE;

  String HEADER = coffer.store.acl.ObjectOwnership.HEADER;

  // With a default method, the enum would initialize this interface before its own constants.
  String value();

  String name();

  int ordinal();

  static Optional<ObjectOwnership> ofValue(String value) {
    return coffer.store.acl.ObjectOwnership.ofValue(value).map(ObjectOwnership.class::cast);
  }

  static ObjectOwnership valueOf(String name) {
    return coffer.store.acl.ObjectOwnership.valueOf(name);
  }

  static ObjectOwnership[] values() {
    return coffer.store.acl.ObjectOwnership.values();
  }
}
