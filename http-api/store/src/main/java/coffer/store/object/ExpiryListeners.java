package coffer.store.object;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The listeners to the actions of lifecycle rules on this node. Thread-safe. */
public final class ExpiryListeners {
  private final List<Consumer<Expiry>> listeners = new CopyOnWriteArrayList<>();

  public void add(Consumer<Expiry> listener) {
    listeners.add(listener);
  }

  public void tell(Expiry expiry) {
    listeners.forEach(listener -> listener.accept(expiry));
  }
}
