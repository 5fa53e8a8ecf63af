package coffer.http.fakes;

import coffer.fixture.Unreachable;
import coffer.http.s3.access.UserPolicies;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.operation.event.Listeners;
import coffer.http.s3.operation.event.Notifications;
import coffer.iam.binding.PrincipalBinding;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.directory.AccountHost;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.IamHosts;
import coffer.iam.operation.IamService;
import coffer.kms.key.RootKeySealer;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.rootkey.RootKey;
import coffer.kms.service.KmsService;
import coffer.store.bucket.Buckets;
import coffer.store.event.Outboxes;
import coffer.store.event.Queue;
import coffer.store.event.Site;
import coffer.store.event.TargetFailures;
import coffer.store.event.Targets;
import coffer.store.event.queue.LongPolls;
import coffer.store.event.queue.Messages;
import coffer.store.event.queue.Queues;
import coffer.store.replication.DestinationOwners;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.Replications;
import coffer.store.replication.StrandedBuckets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The real services over key rings in memory that are empty. */
public final class EmptyServices {
  private EmptyServices() {}

  /** Creates a key service with an empty key ring. */
  public static KmsService kms(Clock clock) {
    return new KmsService(
        new MemoryKeyRing(),
        new RootKeySealer(RootKey.copyOf(new byte[32])),
        new SecureRandom(),
        clock,
        "us-east-1",
        call -> {});
  }

  /** An identity service over one that is empty. */
  public static IamService iam(Clock clock, String... accounts) {
    var ring = new MemoryKeyRing();
    return new IamService(
        ring,
        new IamDirectory(
            ring, List.of(), new AccountDirectory(ring, "", Set.of(accounts), AccountHost.ALONE)),
        RootKey.copyOf(new byte[32]),
        UserPolicies::check,
        new SecureRandom(),
        clock,
        "us-east-1",
        IamHosts.NONE);
  }

  /** No targets, and no events for listeners. */
  public static Notifications notifications(Buckets buckets, Clock clock) {
    return new Notifications(
        List.of(), new Listeners(buckets, Unreachable.of(Listeners.Feed.class), clock));
  }

  /** No queues. */
  public static Queues queues() {
    var ring = new MemoryKeyRing();
    return new Queues(
        new Targets<>(ring, Queue.class),
        Unreachable.of(Messages.class),
        new LongPolls(),
        new PrincipalBinding(ring),
        () -> CompletableFuture.completedFuture(null));
  }

  /** No access points. */
  public static AccessPoints points() {
    return new AccessPoints(new MemoryKeyRing());
  }

  /** No rule has sent anything. */
  public static Replications replications(Clock clock) {
    var ring = new MemoryKeyRing();
    return new Replications(
        "node",
        Unreachable.of(Outboxes.class),
        new ProgressRows(ring),
        new StrandedBuckets(ring),
        new DestinationOwners(ring),
        new TargetFailures(ring, clock),
        () -> CompletableFuture.completedStage(null),
        clock);
  }

  public static Targets<Site> sites() {
    return new Targets<>(new MemoryKeyRing(), Site.class);
  }
}
