package coffer.store.replication;

/**
 * A bucket at another site.
 *
 * @param site the name that the operator has given the site
 */
public record Destination(String site, String bucket) {
  /** The id of the site as a {@link coffer.store.event.Target}. */
  public String targetId() {
    return "site/" + site;
  }

  /** {@code SITE/BUCKET}, without spaces. Rows store it. */
  public String name() {
    return site + "/" + bucket;
  }
}
