package coffer.lab.fault;

import coffer.lab.cluster.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The text form of injections, {@code zone-down zone1-az1 for 30s}: the name of the fault, its
 * parameters, and how long it lasts.
 */
public final class FaultSyntax {
  private static final String FOR = "for";

  private final Topology topology;
  private final List<String> zoneIds;

  /**
   * @param topology the nodes and zones that faults may name
   */
  public FaultSyntax(Topology topology) {
    this(topology, topology.zoneNames());
  }

  /**
   * @param zoneIds the names that the zones have in place of the topology's, which remain valid
   */
  public FaultSyntax(Topology topology, List<String> zoneIds) {
    this.zoneIds = List.copyOf(zoneIds);
    this.topology = topology;
  }

  /**
   * Reads an injection.
   *
   * @throws IllegalArgumentException with a suggestion, if a name or a value is wrong
   */
  public Injection parse(String text) {
    var words = List.of(text.strip().split("\\s+"));
    var duration = duration(words);
    var form = form(words.get(0));
    int end = words.size() - (duration.isPresent() ? 2 : 0);
    try {
      var parameters = new FaultWords(topology, zoneIds, words.subList(1, end));
      var fault = form.reader().read(parameters);
      if (parameters.more()) {
        throw new IllegalArgumentException("unexpected argument " + parameters.word(""));
      }
      return new Injection(fault, duration);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          wrong.getMessage() + "; usage: " + form.usage() + " [for TIME]", wrong);
    }
  }

  private static Optional<Duration> duration(List<String> words) {
    int before = words.size() - 2;
    return before > 0 && words.get(before).equals(FOR)
        ? Optional.of(TimeText.parse(words.get(before + 1)))
        : Optional.empty();
  }

  private static FaultForm form(String word) {
    var forms = FaultForms.all();
    return forms.stream()
        .filter(form -> form.word().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no fault "
                        + word
                        + Suggestion.of(word, forms.stream().map(FaultForm::word).toList())));
  }
}
