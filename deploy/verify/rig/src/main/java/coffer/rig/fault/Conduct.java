package coffer.rig.fault;

import coffer.rig.check.Finding;
import java.util.ArrayList;
import java.util.List;

/** How the cluster behaved in the accidents of one sort: a check that is made while they happen. */
final class Conduct {
  private final String check;
  private final List<String> offences = new ArrayList<>();
  private int accidents;

  Conduct(String check) {
    this.check = check;
  }

  synchronized void countAccident() {
    accidents++;
  }

  /**
   * @param when the fault, and the step of it
   */
  synchronized void add(String when, List<String> found) {
    found.forEach(offence -> offences.add(when + ": " + offence));
  }

  synchronized Finding finding() {
    return accidents == 0 && offences.isEmpty()
        ? Finding.notChecked(check, "no such accident")
        : Finding.of(check, accidents + " times", offences);
  }
}
