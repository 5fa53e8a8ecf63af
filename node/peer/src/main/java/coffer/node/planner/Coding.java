package coffer.node.planner;

import coffer.node.peer.placement.Code;

/** An operator's choice of how large blobs are stored. */
public sealed interface Coding {
  Coding OFF = new Off();
  Coding AUTOMATIC = new Automatic();

  /** As copies. */
  record Off() implements Coding {
    @Override
    public String toString() {
      return "off";
    }
  }

  /** In the code that suits the topology, if there is one. */
  record Automatic() implements Coding {
    @Override
    public String toString() {
      return "auto";
    }
  }

  /** In this code; in the automatic one while the topology is too small for it. */
  record Fixed(Code code) implements Coding {
    @Override
    public String toString() {
      return code.toString();
    }
  }

  /** Parses {@code off}, {@code auto} or a code; throws IllegalArgumentException otherwise. */
  static Coding parse(String text) {
    return switch (text) {
      case "off" -> OFF;
      case "auto" -> AUTOMATIC;
      default -> {
        if (!text.contains("+")) {
          throw new IllegalArgumentException("expected off, auto, or a code such as 4+2");
        }
        yield new Fixed(Code.parse(text));
      }
    };
  }
}
