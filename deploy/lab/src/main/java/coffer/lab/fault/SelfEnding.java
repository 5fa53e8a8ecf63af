package coffer.lab.fault;

import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.gateway.AppliedRule;

/** The end of a fault that is over as soon as its rule has affected its number of requests. */
record SelfEnding(AppliedRule rule) implements Undo {
  @Override
  public void undo() {
    rule.close();
  }
}
