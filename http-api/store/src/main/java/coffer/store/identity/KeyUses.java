package coffer.store.identity;

import coffer.iam.directory.IamDirectory;
import coffer.iam.record.KeyUse;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import java.time.Clock;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The recorder of the last use of access keys. A request costs a look-up; what is stored follows
 * within a minute, and is renewed every quarter of an hour at most, so that busy keys do not fill
 * the log. Thread-safe.
 */
public final class KeyUses {
  private static final long NOTED_MS = 60_000;
  private static final long STORED_MS = 15 * 60_000;
  private static final int BATCH = 200;

  private final KeyRing ring;
  private final IamDirectory directory;
  private final Clock clock;
  private final String region;
  private final ConcurrentHashMap<String, KeyUse> noted = new ConcurrentHashMap<>();

  public KeyUses(KeyRing ring, IamDirectory directory, Clock clock, String region) {
    this.ring = ring;
    this.directory = directory;
    this.clock = clock;
    this.region = region;
  }

  void used(String accessKeyId, String service) {
    long now = clock.millis();
    var last = noted.get(accessKeyId);
    if (last == null || now - last.usedMillis() >= NOTED_MS) {
      noted.put(accessKeyId, new KeyUse(now, service, region));
    }
  }

  /** Writes what has been noted. A write that conflicts with another node's is left to the next. */
  public CompletionStage<Boolean> store() {
    var writes = new ArrayList<Write>();
    long now = clock.millis();
    for (var entry : noted.entrySet()) {
      var id = entry.getKey();
      var use = entry.getValue();
      var stored = directory.use(id);
      boolean due = stored.isEmpty() || use.usedMillis() - stored.get().usedMillis() >= STORED_MS;
      if (due && directory.accessKey(id).isPresent() && writes.size() < BATCH) {
        writes.add(directory.useChange(id, use));
      } else if (!due && now - use.usedMillis() >= NOTED_MS) {
        noted.remove(id, use);
      }
    }
    return writes.isEmpty() ? CompletableFuture.completedFuture(true) : ring.write(writes);
  }
}
