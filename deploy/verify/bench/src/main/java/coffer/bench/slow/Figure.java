package coffer.bench.slow;

import java.util.Locale;

/** What is measured in a scenario. */
enum Figure {
  COMPLETE("complete transfers", 0),
  REFUSED("refused", 0),
  CUT("cut", 0),
  WRONG("with wrong bytes", 0),
  WAIT_SECONDS("longest wait for a byte, s", 2),
  LONGEST_SECONDS("longest transfer, s", 1),
  NODE_CPU("CPU of the nodes, % of a core", 0),
  CLIENT_CPU("CPU of the client, % of a core", 0),
  HEAP_MIB("heap MiB of a node after GC", 0),
  RESIDENT_MIB("resident MiB of a node", 0),
  SOCKET_MIB("MiB in the machine's sockets", 0),
  READ_PER_BYTE("bytes read per byte", 2),
  NOT_PAUSED("not paused in time", 0),
  FAST_FAILURES("failed fast requests", 0),
  PUT_ALONE("PUT alone, MB/s", 0),
  PUT_SHARE("PUT, share of that", 2),
  GET_ALONE("GET alone, MB/s", 0),
  GET_SHARE("GET, share of that", 2);

  final String label;
  private final String format;

  Figure(String label, int decimals) {
    this.label = label;
    this.format = "%." + decimals + "f";
  }

  String text(double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, format, value);
  }
}
