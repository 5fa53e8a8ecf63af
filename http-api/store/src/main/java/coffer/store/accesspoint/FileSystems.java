package coffer.store.accesspoint;

import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.util.Set;

/**
 * The directories of this node that access points can serve.
 *
 * @param account the account that may create access points for them
 * @param names their names in the configuration
 * @param encrypted those of the names whose file system is declared to be encrypted
 * @param objects their files as objects; buckets have the ID {@code fsx:NAME}
 * @param uploads their multipart uploads
 */
public record FileSystems(
    String account, Set<String> names, Set<String> encrypted, Objects objects, Uploads uploads) {
  public FileSystems {
    names = Set.copyOf(names);
    encrypted = Set.copyOf(encrypted);
  }
}
