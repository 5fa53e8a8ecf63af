package coffer.node.index.decision;

import coffer.node.index.row.RowChanges;
import java.util.function.Function;

/**
 * The outcome of a call: the rows to change and the answer to give once they are durable. A refused
 * call throws {@link coffer.store.StoreException} instead.
 */
public record Decision<R>(RowChanges changes, R result) {

  /** The same changes with a transformed answer. */
  <S> Decision<S> map(Function<? super R, ? extends S> answer) {
    return new Decision<>(changes, answer.apply(result));
  }

  /** An answer without a change. */
  static <R> Decision<R> unchanged(R result) {
    return new Decision<>(new RowChanges(), result);
  }
}
