package coffer.manual;

import coffer.node.cli.CofferCommand;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * What {@code --help} prints.
 *
 * @param commands by name, in the order of the overview
 */
record Help(String overview, SequencedMap<String, String> commands) {
  static Help ofCoffer() {
    var texts = CofferCommand.manual().split("\n(?=Usage: coffer )");
    var commands = new LinkedHashMap<String, String>();
    for (int at = 1; at < texts.length; at++) {
      commands.put(texts[at].split("\\s")[2], texts[at]);
    }
    return new Help(texts[0], commands);
  }
}
