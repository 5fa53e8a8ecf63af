package coffer.manual;

import coffer.node.cli.CofferCommand;
import java.util.SequencedMap;

/**
 * What {@code --help} prints.
 *
 * @param commands by name, in the order of the overview; a verb as {@code account list}
 */
record Help(String overview, SequencedMap<String, String> commands) {
  static Help ofCoffer() {
    var commands = CofferCommand.manual();
    return new Help(commands.pollFirstEntry().getValue(), commands);
  }
}
