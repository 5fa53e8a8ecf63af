package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * The directives that reserve the C2 compiler for ciphers and checksums where nodes share few
 * cores. Only C2 uses the CPU's AES instructions, and there its queue holds a thousand methods for
 * minutes after each start. Until then TLS is so slow that nodes take each other for silent.
 */
final class CompilerDirectives {
  /** Up to so many cores for each node, its compilers compete with its work. */
  private static final int CROWDED_CORES = 2;

  private static final String DIRECTIVES =
      """
      [{"match": ["com/sun/crypto/provider/*.*", "sun/security/provider/*.*",
                  "sun/security/util/math/*.*", "java/util/zip/*.*", "coffer/node/storage/erasure/*.*"],
        "c2": {"Exclude": false}},
       {"match": "*.*", "c2": {"Exclude": true}}]
      """;

  private CompilerDirectives() {}

  /** Returns the JVM options of the nodes, and writes the file that they name. */
  static List<String> options(LocalCluster.Settings settings, int cores) throws IOException {
    int nodes = settings.topology().nodes().size();
    if (!settings.product().isSmall() || cores > CROWDED_CORES * nodes) {
      return List.of();
    }
    var file = Files.writeString(settings.folder().resolve("compiler-directives.json"), DIRECTIVES);
    return List.of(
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:CompilerDirectivesFile=" + file,
        "-XX:CompileCommand=quiet");
  }
}
