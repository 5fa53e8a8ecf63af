package coffer.node.runtime.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options that {@code jvm.sh} adds, on machines whose /proc and /sys are folders. */
final class LauncherTest {
  private static final String SCRIPT =
      """
      set -euo pipefail
      root=..
      . ../deploy/bin/jvm.sh
      jvm_options=()
      size_jvm "$1" "$2"
      echo "${jvm_options[*]}"
      """;
  private static final String USUAL = "";
  private static final String V1_UNLIMITED = "9223372036854771712";

  @TempDir Path system;

  private void write(String file, Object content) throws IOException {
    Files.createDirectories(system.resolve(file).getParent());
    Files.writeString(system.resolve(file), content + "\n");
  }

  private void machine(long mib, String cgroups) throws IOException {
    write("proc/meminfo", "MemTotal:   " + (mib << 10) + " kB\nMemFree: 1 kB");
    write("proc/self/cgroup", cgroups);
  }

  private String options(String command, String configured) throws Exception {
    var bash = new ProcessBuilder("bash", "-c", SCRIPT, "bash", command, system.toString());
    bash.environment().put("COFFER_MEMORY", configured);
    return output(bash);
  }

  private static String output(ProcessBuilder bash) throws IOException {
    try (var out = bash.redirectErrorStream(true).start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  private String options() throws Exception {
    return options("serve", "");
  }

  private static String sized(int share, int heap, int direct) {
    return "-Xmx%dm -XX:MaxDirectMemorySize=%dm -Dcoffer.memory-mib=%d"
        .formatted(heap, direct, share);
  }

  @ParameterizedTest
  @CsvSource({"1950", "8192", "24102", "32768"})
  void laptopsKeepTheUsualSizes(int mib) throws Exception {
    machine(mib, "4:memory:/a\n0::/");
    write("sys/fs/cgroup/memory/a/memory.limit_in_bytes", V1_UNLIMITED);

    assertEquals(USUAL, options());
  }

  @Test
  void systemsThatTellNothingKeepThemToo() throws Exception {
    assertEquals(USUAL, options());
  }

  @ParameterizedTest
  @CsvSource({"960, 960, 240, 600", "36864, 4096, 1024, 2560", "262144, 116736, 4096, 4096"})
  void otherMachinesAreFollowed(int mib, int share, int heap, int direct) throws Exception {
    machine(mib, "0::/");
    write("sys/fs/cgroup/memory.max", "max");

    assertEquals(sized(share, heap, direct), options());
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, memory.max",
    "0::/system.slice/coffer.service, system.slice/coffer.service/memory.high",
    "4:memory:/docker/1f, memory/memory.limit_in_bytes",
    "'4:cpu,memory:/a/b', memory/a/b/memory.limit_in_bytes"
  })
  void limitOfItsOwnCgroupIsTheNodes(String cgroup, String file) throws Exception {
    machine(65_536, cgroup);
    write("sys/fs/cgroup/" + file, 512L << 20);
    assertEquals(sized(512, 128, 320), options());

    write("sys/fs/cgroup/" + file, 8L << 30);
    assertEquals(sized(8192, 2048, 4096), options());
  }

  @Test
  void limitOfACgroupAboveCountsAsTheMachine() throws Exception {
    machine(262_144, "0::/pods/one");
    write("sys/fs/cgroup/pods/one/memory.max", "max");
    write("sys/fs/cgroup/pods/memory.max", 16L << 30);
    assertEquals(USUAL, options());

    write("sys/fs/cgroup/pods/memory.max", 1L << 30);
    assertEquals(sized(1024, 256, 640), options());
  }

  @Test
  void nodesOfALocalClusterTakeNoShareOfAServer() throws Exception {
    machine(262_144, "0::/");

    assertEquals(USUAL, options("cluster", ""));
  }

  /** Runs a command after {@code jvm.sh}, with another command in place of {@code nproc}. */
  private String withCores(String nproc, String command) throws IOException {
    var script =
        """
        set -euo pipefail
        nproc() { $0; }
        root=..
        . ../deploy/bin/jvm.sh
        """;
    return output(new ProcessBuilder("bash", "-c", script + command, nproc, system.toString()));
  }

  private void assertFewCores(boolean few, String nproc) throws IOException {
    assertEquals(
        String.valueOf(few), withCores(nproc, "has_few_cores \"$1\" && echo true || echo false"));
  }

  @ParameterizedTest
  @CsvSource({"echo 1, true", "echo 4, true", "echo 5, false", "echo 24, false", "false, false"})
  void fourCoresAreFew(String nproc, boolean few) throws Exception {
    assertFewCores(few, nproc);
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, cpu.max, 400000 100000, true",
    "0::/, cpu.max, 450000 100000, false",
    "0::/, cpu.max, max 100000, false",
    "0::/pods/one, pods/cpu.max, 50000 100000, true",
    "0::/pods/one, pods/other/cpu.max, 50000 100000, false",
    "'3:cpu,cpuacct:/docker/1f', cpu/cpu.cfs_quota_us, 200000, true",
    "'3:cpu,cpuacct:/docker/1f', cpu/cpu.cfs_quota_us, -1, false"
  })
  void cpuLimitCountsOnALargeMachine(String cgroup, String file, String limit, boolean few)
      throws Exception {
    machine(65_536, cgroup);
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", 100_000);
    write("sys/fs/cgroup/" + file, limit);

    assertFewCores(few, "echo 64");
  }

  @ParameterizedTest
  @CsvSource({"echo 2", "echo 24"})
  void onlyMachinesWithFewCoresTuneTheCompilers(String nproc) throws Exception {
    // This test may itself run under a CPU limit.
    boolean few = withCores(nproc, "has_few_cores '' && echo few").equals("few");

    var options = withCores(nproc, "echo \"${jvm_options[*]}\"");

    assertTrue(options.contains("-Xmx"), options);
    assertEquals(few, options.contains("-XX:FreqInlineSize"), options);
    assertEquals(few, options.contains("-XX:CICompilerCount"), options);
  }

  /** The JVM ignores options for methods that a later JDK has renamed. */
  @Test
  void loopsOfTheCipherAreCompiledFirst() throws Exception {
    write(
        "Encrypt.java",
        """
        void main() throws Exception {
          var cipher = javax.crypto.Cipher.getInstance("AES/GCM/NoPadding");
          var key = javax.crypto.KeyGenerator.getInstance("AES").generateKey();
          for (int i = 0; i < 1000; i++) {
            cipher.init(javax.crypto.Cipher.ENCRYPT_MODE, key);
            cipher.doFinal(new byte[4096]);
          }
        }
        """);
    var script =
        """
        set -euo pipefail
        root=..
        . ../deploy/bin/jvm.sh
        "$0/bin/javac" -J-XX:TieredStopAtLevel=1 "$1/Encrypt.java"
        "$0/bin/java" "${jvm_options[@]}" -XX:+PrintCompilation -cp "$1" Encrypt | grep ' b '
        """;
    var jdk = System.getProperty("java.home");

    var blocking = output(new ProcessBuilder("bash", "-c", script, jdk, system.toString()));

    for (var method : List.of("GHASH::processBlocks", "GHASH::update", "CounterMode::crypt")) {
      assertTrue(blocking.contains(method), blocking);
    }
  }

  @Test
  void theOperatorsShareWins() throws Exception {
    machine(262_144, "0::/");

    assertEquals(sized(4096, 1024, 2560), options("serve", "4 GiB"));
    assertEquals(sized(2560, 768, 1600), options("serve", "2560MiB"));
    assertEquals(sized(768, 192, 480), options("cluster", "768Mi"));
    assertTrue(options("serve", "1.5G").contains("expected a whole number of MiB or GiB"));
  }
}
