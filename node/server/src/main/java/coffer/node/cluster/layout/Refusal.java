package coffer.node.cluster.layout;

/** Why a question about layouts is not carried out; its message is a clause for the operator. */
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Refusal(String clause) {
    super(clause, null, false, false);
  }
}
