package coffer.cache;

/**
 * How accounts share a quota of memory: each may take as much as stays free. One alone gets half,
 * and large ones always leave room for smaller ones.
 */
public final class AccountShare {
  /**
   * How much of a quota is taken. The largest account is the first to be refused, once it has as
   * much as is free.
   */
  public record Use(long quotaBytes, long usedBytes, long largestAccountBytes) {}

  private AccountShare() {}

  /**
   * The most that an account may hold, in the unit of the arguments.
   *
   * @param others what all other accounts hold
   */
  public static long of(long quota, long others) {
    return Math.max(0, quota - others) / 2;
  }
}
