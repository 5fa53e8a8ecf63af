package coffer.rig.event;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The messages that one receiver has accepted, in the order of their arrival. */
final class Inbox {
  private final List<Delivery> deliveries = new ArrayList<>();
  private final List<String> unreadable = new ArrayList<>();

  synchronized void accept(String message) {
    try {
      deliveries.addAll(Delivery.allIn(message));
    } catch (IOException garbage) {
      unreadable.add(garbage.getMessage() + ": " + message);
    }
  }

  synchronized List<Delivery> deliveries() {
    return List.copyOf(deliveries);
  }

  synchronized List<String> unreadable() {
    return List.copyOf(unreadable);
  }
}
