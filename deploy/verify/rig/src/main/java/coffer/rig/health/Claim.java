package coffer.rig.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.Optional;

/**
 * What a node says can fail: {@code canFail} of its status.
 *
 * @param now empty while the node does not know
 * @param limit why that is below the target
 */
public record Claim(Optional<Figure> now, Figure target, String limit) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Any so many zones, or nodes, or drives. */
  public record Figure(int zones, int nodes, int drives) {
    static final Figure NOTHING = new Figure(0, 0, 0);

    private static Figure of(JsonNode json) {
      return new Figure(
          json.path("zones").asInt(), json.path("nodes").asInt(), json.path("drives").asInt());
    }

    boolean reaches(Figure other) {
      return zones >= other.zones && nodes >= other.nodes && drives >= other.drives;
    }

    @Override
    public String toString() {
      return "%d zones, %d nodes or %d drives".formatted(zones, nodes, drives);
    }
  }

  /**
   * Reads the claim in a status.
   *
   * @throws IOException if it has none
   */
  public static Claim parse(String status) throws IOException {
    var json = JSON.readTree(status).path("canFail");
    if (!json.path("target").isObject()) {
      throw new IOException("the status has no canFail");
    }
    return new Claim(
        Optional.of(json.path("now")).filter(JsonNode::isObject).map(Figure::of),
        Figure.of(json.path("target")),
        json.path("limit").asText(""));
  }

  boolean reachesTarget() {
    return now.filter(figure -> figure.reaches(target)).isPresent();
  }

  @Override
  public String toString() {
    return "%s (target: %s) %s"
        .formatted(now.map(Figure::toString).orElse("unknown"), target, limit)
        .strip();
  }
}
