package coffer.admin;

import java.util.ArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The receiving side of an answer. Blocks, and is for one thread. */
public interface AdminReader extends AutoCloseable {
  /** The next part, which a running node has within seconds. Nothing may be read after the last. */
  AdminPart read();

  /** Leaves, which ends a stream on the node. */
  @Override
  void close();

  /**
   * Passes all values on.
   *
   * @param wanted asked at least every few seconds; false leaves the answer
   * @throws AdminException if the answer fails
   */
  default void forEach(BooleanSupplier wanted, Consumer<byte[]> values) {
    while (wanted.getAsBoolean()) {
      switch (read()) {
        case AdminPart.Value(var json) -> values.accept(json);
        case AdminPart.Idle _ -> {}
        case AdminPart.Failed(var error) -> throw error.exception();
        case AdminPart.End _ -> {
          return;
        }
      }
    }
  }

  /**
   * Waits for the one value of an answer that is no stream.
   *
   * @throws AdminException if the answer fails
   */
  default byte[] whole() {
    var values = new ArrayList<byte[]>();
    forEach(() -> true, values::add);
    if (values.size() != 1) {
      throw AdminException.unreachable("the answer was cut off");
    }
    return values.getFirst();
  }
}
