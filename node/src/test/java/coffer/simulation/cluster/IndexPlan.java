package coffer.simulation.cluster;

/** Whether and when the operator of a cluster chooses index nodes. */
public enum IndexPlan {
  /** Every node holds all rows. */
  OFF,
  /** Before the clients create most of their buckets, which the index nodes therefore hold. */
  FIRST,
  /** In a step among the other faults. Only the buckets from then on are on the index nodes. */
  LATER
}
