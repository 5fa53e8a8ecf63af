package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SingleNodeZonesTest {
  /** The node that asks is either of the zone, or the one of another zone. */
  @ParameterizedTest
  @CsvSource({
    "ACTIVE, other, true",
    "ACTIVE, 0, true",
    "ACTIVE ACTIVE, other, false",
    "ACTIVE LEAVING, 1, true",
    "LEAVING, other, true",
    "ACTIVE JOINING, 0, true",
    "ACTIVE JOINING, 1, false",
    "JOINING JOINING, 1, true",
    "ACTIVE ACTIVE LEAVING, other, false"
  })
  void onlyNodesThatWillHoldTheBucketCount(String states, String self, boolean single) {
    var all = new ArrayList<Member>();
    for (var state : states.split(" ", -1)) {
      all.add(member(Integer.toString(all.size()), "zone1-az1", Member.State.valueOf(state)));
    }
    all.add(member("other", "zone2-az1", Member.State.ACTIVE));
    assertEquals(single, SingleNodeZones.hasOneNode("zone1-az1", List.copyOf(all), self));
  }

  @Test
  void standaloneNodeTakesDirectoryBuckets() {
    var standalone = new SingleNodeZones(Optional.empty(), false);
    assertEquals(Optional.empty(), standalone.refusal("cache--zone1-az1--x-s3"));
  }

  private static Member member(String id, String zone, Member.State state) {
    return new Member(id, zone, "", 0, id, state, "");
  }
}
