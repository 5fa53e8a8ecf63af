package coffer.bench.endurance;

/** What a node could leak. */
enum Resource {
  RESIDENT("resident MiB"),
  HEAP("live heap MiB"),
  DIRECT("direct MiB"),
  THREADS("threads"),
  FILES("file handles"),
  DISK("disk MiB");

  final String label;

  Resource(String label) {
    this.label = label;
  }
}
