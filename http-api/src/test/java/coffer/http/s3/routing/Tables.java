package coffer.http.s3.routing;

import coffer.fixture.Unreachable;
import coffer.http.auth.Authentication;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.InMemorySessions;
import coffer.http.fakes.Samples;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Permissions;
import coffer.http.s3.access.S3Roles;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.operation.bucket.NewBucketDefaults;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.RegionAliases;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/** The table of S3 operations with fake dependencies. */
final class Tables {
  /** For tests that do not use object operations. */
  static final List<Route> WITHOUT_STORES =
      of(
          new InMemoryBuckets(),
          Unreachable.of(Objects.class),
          Unreachable.of(Uploads.class),
          Clock.fixed(Samples.NOW, ZoneOffset.UTC));

  private Tables() {}

  static List<Route> of(Buckets buckets, Objects objects, Uploads uploads, Clock clock) {
    var region = "us-east-1";
    var keys = new FakeKeys();
    var random = new SecureRandom();
    var tickets = new SessionTickets(new byte[32], random, clock);
    var verifier = new SigV4Verifier(region, clock);
    var points = EmptyServices.points();
    return S3Operations.of(
        new S3Environment(
            buckets,
            objects,
            uploads,
            EmptyServices.sites(),
            EmptyServices.replications(clock),
            Unreachable.of(S3Roles.class),
            new Access(buckets, new Permissions(), Samples.NO_OBJECTS, keys, region, clock, points),
            new EncryptionDecider(keys),
            new Authentication(new ConfiguredIdentities(List.of()), tickets, verifier, false),
            verifier,
            tickets,
            new InMemorySessions(),
            new ConfiguredIdentities(List.of()),
            false,
            new NewBucketDefaults(
                region, RegionAliases.NONE, Set::of, false, ObjectOwnership.BUCKET_OWNER_ENFORCED),
            clock,
            random,
            EmptyServices.notifications(buckets, clock),
            points));
  }
}
