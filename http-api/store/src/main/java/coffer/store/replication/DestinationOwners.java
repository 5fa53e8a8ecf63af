package coffer.store.replication;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.OperatorTarget;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Which account may replicate to a bucket at a site. All accounts write there with the site's one
 * key, so the site cannot keep them apart. A bucket belongs to the first account whose rule names
 * it, unless the operator says otherwise. The claim outlasts the rule, as its replicas do. Reads
 * are local and never block.
 */
public final class DestinationOwners {
  private static final String ROWS = "replication-owner/";
  private static final int OF_ACCOUNT_AND_SITE_MAX = 10_000;
  private static final RowCodec<Claim> CODEC = new RowCodec<>(Claim.class);

  /** A row {@code replication-owner/SITE/BUCKET}. */
  public record Claim(String account) {}

  private final KeyRing ring;
  private final Targets<Site> sites;

  public DestinationOwners(KeyRing ring) {
    this.ring = ring;
    sites = new Targets<>(ring, Site.class);
  }

  /** What an account is told when {@link #claim} fails. It does not name the owner. */
  public static String refusal(Destination to) {
    return "The bucket %s at the site %s is the destination of another account. An operator can change that with `coffer target update --owners`."
        .formatted(to.bucket(), to.site());
  }

  /** Whether the account may replicate to a bucket, which becomes its own if it was nobody's. */
  public CompletionStage<Boolean> claim(Site site, String bucket, String account) {
    var named = site.owners().get(bucket);
    if (named != null) {
      return CompletableFuture.completedStage(admits(named, account));
    }
    var claimed = claimant(site, bucket);
    if (claimed.isPresent()) {
      return CompletableFuture.completedStage(claimed.get().equals(account));
    }
    if (ownersUnderOtherNames(site, bucket).anyMatch(owner -> !admits(owner, account))) {
      return CompletableFuture.completedStage(false);
    }
    var value = CODEC.encode(new Claim(account));
    if (ring.scan(row(site, "")).stream().filter(row -> Arrays.equals(row.value(), value)).count()
        >= OF_ACCOUNT_AND_SITE_MAX) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "An account can name at most " + OF_ACCOUNT_AND_SITE_MAX + " buckets at a site.");
    }
    return ring.write(List.of(new KeyRing.Write(row(site, bucket), 0, value)))
        .thenApply(
            written ->
                written
                    || claimant(site, bucket)
                        .orElseThrow(() -> new StoreException(Failure.BUSY))
                        .equals(account));
  }

  /** Two sites with one URL have the same buckets. */
  private Stream<String> ownersUnderOtherNames(Site site, String bucket) {
    return sites.list(Site.KIND).stream()
        .map(Targets.Versioned::target)
        .filter(other -> other.endpoint().equals(site.endpoint()))
        .flatMap(
            other ->
                Optional.ofNullable(other.owners().get(bucket))
                    .or(() -> claimant(other, bucket))
                    .stream());
  }

  private Optional<String> claimant(Site site, String bucket) {
    return ring.read(row(site, bucket)).map(row -> CODEC.decode(row.value()).account());
  }

  private static boolean admits(String owner, String account) {
    return owner.equals(account) || owner.equals(OperatorTarget.EVERY_ACCOUNT);
  }

  private static String row(Site site, String bucket) {
    return ROWS + site.name() + "/" + bucket;
  }
}
