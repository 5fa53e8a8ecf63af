package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A script of {@code src/test/python} that drives a started server with the AWS CLI or boto3.
 *
 * @param environment variables beside endpoint, credentials and region
 */
record PythonScript(String name, Map<String, String> environment, List<String> arguments) {
  static final Path FOLDER =
      Path.of(System.getProperty("coffer.checkout"), "node", "src", "test", "python");

  /** A script that takes longer hangs. */
  private static final Duration LIMIT =
      Duration.ofMinutes(Boolean.getBoolean("coffer.long") ? 120 : 15);

  PythonScript(String name) {
    this(name, Map.of(), List.of());
  }

  /** The variables that make the AWS CLI and boto3 a client of this endpoint and of no other. */
  static Map<String, String> clientOf(URI endpoint) {
    return Map.of(
        "AWS_ENDPOINT_URL",
        endpoint.toString(),
        "AWS_ACCESS_KEY_ID",
        StartedServer.ACCESS_KEY,
        "AWS_SECRET_ACCESS_KEY",
        StartedServer.SECRET,
        "AWS_DEFAULT_REGION",
        StartedServer.REGION,
        "AWS_CONFIG_FILE",
        "/dev/null",
        "AWS_SHARED_CREDENTIALS_FILE",
        "/dev/null");
  }

  /** Runs it; returns what it prints. Fails unless it succeeds in time. */
  String run(StartedServer server, URI endpoint) throws Exception {
    var all = server.withCompanions().stream().map(StartedServer::endpoint).toList();
    return run(endpoint, all, server::log);
  }

  /**
   * As {@link #run(StartedServer, URI)}, for any store.
   *
   * @param nodes the endpoints of all that the script may use
   */
  String run(URI endpoint, List<URI> nodes, Callable<String> log) throws Exception {
    var words = new ArrayList<>(List.of("python3", FOLDER.resolve(name).toString()));
    words.addAll(arguments);
    var builder = new ProcessBuilder(words).redirectErrorStream(true);
    var variables = builder.environment();
    variables.putAll(clientOf(endpoint));
    if (nodes.size() > 1) {
      var all = nodes.stream().map(URI::toString);
      variables.put("COFFER_NODES", String.join(" ", all.toList()));
    }
    variables.putAll(environment);
    var process = builder.start();
    var output = outputOf(process, LIMIT);
    assertEquals(0, process.exitValue(), output + "\nserver:\n" + log.call());
    return output;
  }

  /** Reads a process's output to its end. At the limit, kills it and its children, and fails. */
  static String outputOf(Process process, Duration limit) throws Exception {
    var reading = new FutureTask<>(process.getInputStream()::readAllBytes);
    Thread.ofPlatform().daemon().start(reading);
    boolean ended = process.waitFor(limit);
    if (!ended) {
      // Killing it through its handle leaves the stream open for the rest of the output.
      var all = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
      all.forEach(ProcessHandle::destroyForcibly);
    }
    var output = new String(reading.get(1, TimeUnit.MINUTES), StandardCharsets.UTF_8);
    assertTrue(ended, "timed out:\n" + output);
    return output;
  }
}
