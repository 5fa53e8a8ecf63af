package coffer.store.replication;

import coffer.store.event.Site;

/**
 * A bucket at another site, or in this store.
 *
 * @param site the name that the operator has given the site, or {@link Site#LOCAL}
 */
public record Destination(String site, String bucket) {
  /** The id of the site as a {@link coffer.store.event.Target}. */
  public String targetId() {
    return Site.KIND + site;
  }

  /** {@code SITE/BUCKET}, without spaces. Rows store it. */
  public String name() {
    return site + "/" + bucket;
  }

  public boolean inThisStore() {
    return site.equals(Site.LOCAL);
  }
}
