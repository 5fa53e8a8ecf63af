package coffer.rig.sabotage;

/** A modification of a method. Hooks are methods of {@link Hooks}. */
sealed interface Action {
  /** Empties a method without a result. */
  record DoNothing() implements Action {}

  /**
   * Calls a hook instead of the method.
   *
   * @param hook receives an {@code Object[]} with the receiver, if any, and the arguments; returns
   *     an Object
   */
  record CallInstead(String hook) implements Action {}

  /**
   * Passes the method's result, an object, through a hook.
   *
   * @param hook receives and returns an Object
   */
  record ChangeResult(String hook) implements Action {}

  /**
   * Replaces an argument of type int or long by 0.
   *
   * @param argument index from 0, without the receiver
   */
  record ZeroArgument(int argument) implements Action {}
}
