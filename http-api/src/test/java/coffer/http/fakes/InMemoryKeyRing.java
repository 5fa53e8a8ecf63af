package coffer.http.fakes;

import coffer.http.s3.access.UserPolicies;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.IamService;
import coffer.kms.key.RootKeySealer;
import coffer.kms.ring.KeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.kms.service.KmsService;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An in-memory key ring for a single thread. */
public final class InMemoryKeyRing implements KeyRing {
  private final TreeMap<String, Row> rows = new TreeMap<>();
  private long revision;

  /** Creates a key service with an empty key ring. */
  public static KmsService service(Clock clock) {
    return new KmsService(
        new InMemoryKeyRing(),
        new RootKeySealer(RootKey.copyOf(new byte[32])),
        new SecureRandom(),
        clock,
        "us-east-1",
        call -> {});
  }

  /** An identity service over one that is empty. */
  public static IamService iam(Clock clock) {
    var ring = new InMemoryKeyRing();
    return new IamService(
        ring,
        new IamDirectory(ring, List.of()),
        RootKey.copyOf(new byte[32]),
        UserPolicies::check,
        new SecureRandom(),
        clock,
        "us-east-1");
  }

  /** No access points. */
  public static AccessPoints points() {
    return new AccessPoints(new InMemoryKeyRing(), () -> CompletableFuture.completedFuture(null));
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public Optional<Row> read(String id) {
    return Optional.ofNullable(rows.get(id));
  }

  @Override
  public List<Row> scan(String prefix) {
    return rows.values().stream().filter(row -> row.id().startsWith(prefix)).toList();
  }

  @Override
  public CompletionStage<Boolean> write(List<Write> writes) {
    for (var write : writes) {
      long version = read(write.id()).map(Row::version).orElse(0L);
      if (version != write.expectedVersion()) {
        return CompletableFuture.completedFuture(false);
      }
    }
    revision++;
    for (var write : writes) {
      var value = write.value();
      if (value == null) {
        rows.remove(write.id());
      } else {
        rows.put(write.id(), new Row(write.id(), write.expectedVersion() + 1, value));
      }
    }
    return CompletableFuture.completedFuture(true);
  }
}
