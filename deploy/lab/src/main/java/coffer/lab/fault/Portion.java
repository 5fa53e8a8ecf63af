package coffer.lab.fault;

import coffer.lab.gateway.Effect;
import coffer.lab.gateway.RequestFilter;
import coffer.lab.gateway.TrafficRule;

/** Which of the matching requests a fault affects. Its text is what {@link #read} takes. */
sealed interface Portion {
  /** Returns the fault that affects this portion of the requests. */
  Fault of(String text, RequestFilter filter, Effect effect);

  /** Takes {@code 5%} or {@code next 3}. */
  static Portion read(FaultWords words) {
    var first = words.word("a share");
    if (!first.equals("next")) {
      return new ByChance(Share.parse(first));
    }
    var count = words.word("a number of requests");
    if (!count.matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(
          count + " is not a number of requests from 1 to 999999999");
    }
    return new Next(Integer.parseInt(count));
  }

  /** The seed chooses a share of them. */
  record ByChance(Share share) implements Portion {
    @Override
    public Fault of(String text, RequestFilter filter, Effect effect) {
      return new Fault.OfRequests(text, new TrafficRule(filter, share.probability(), effect));
    }

    @Override
    public String toString() {
      return share.toString();
    }
  }

  /** The first that arrive are affected. */
  record Next(int count) implements Portion {
    @Override
    public Fault of(String text, RequestFilter filter, Effect effect) {
      return new Fault.OfNextRequests(
          new Fault.OfRequests(text, TrafficRule.always(filter, effect)), count);
    }

    @Override
    public String toString() {
      return "next " + count;
    }
  }
}
