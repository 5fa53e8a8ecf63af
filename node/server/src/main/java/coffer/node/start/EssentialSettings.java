package coffer.node.start;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.SharedSettings;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@link SharedSettings#ESSENTIAL} settings, which a node compares before it joins. */
record EssentialSettings(Map<String, String> values) {
  private static final PeerRoute<Nothing, EssentialSettings> SETTINGS =
      new PeerRoute<>(
          PeerPath.SETTINGS,
          BodyCodec.EMPTY,
          BodyCodec.json(EssentialSettings.class),
          Duration.ofSeconds(5));

  static EssentialSettings of(NodeConfiguration settings) {
    return new EssentialSettings(SharedSettings.essential(settings));
  }

  Responder responder() {
    return SETTINGS.answerNow((_, _) -> this);
  }

  /**
   * Asks the members. One that is misconfigured itself does not keep new nodes out. Blocks.
   *
   * @throws StartException if none answers, or most of those that do have another value
   */
  void requireSameAs(List<Member> members, PeerCalls calls) {
    var answers = SETTINGS.askAll(calls, members, Nothing.NOTHING).join().values();
    if (answers.isEmpty()) {
      throw new StartException(
          "the cluster has not admitted this node: no member answers at its cluster address");
    }
    values.forEach(
        (name, own) -> {
          var theirs =
              answers.stream().flatMap(one -> Stream.ofNullable(one.values.get(name))).toList();
          var different = theirs.stream().filter(value -> !value.equals(own)).toList();
          if (2 * different.size() > theirs.size()) {
            throw new StartException(
                ("this node has the %s %s, but the cluster has %s, so objects would be unreadable"
                        + " through it. Correct the setting %s, and join again")
                    .formatted(name, own, different.getFirst(), name));
          }
        });
  }
}
