package coffer.bench.option;

import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The server to measure, and the one to compare it with.
 *
 * @param firstPids processes of the first side; empty for local processes that listen at its
 *     endpoints
 * @param secondPids the same for the second side
 * @param before an earlier build of the first server, which has the same options
 */
public record Sides(
    Target first,
    List<Long> firstPids,
    Optional<Target> second,
    List<Long> secondPids,
    Optional<Target> before) {

  /**
   * @param environment the variables with the credentials
   * @throws IllegalArgumentException for invalid or missing values
   */
  public static Sides of(BenchmarkOptions options, Map<String, String> environment) {
    var server = options.server;
    var compared = options.second.endpoints;
    if (options.second.before.isPresent() && compared.isEmpty()) {
      throw new IllegalArgumentException("--before needs --vs; for two servers, use --vs alone");
    }
    var first =
        new Target(
            server.name.orElse(compared.isPresent() ? "A" : "server"),
            Endpoint.list(server.endpoints.orElse("http://127.0.0.1:9000")),
            server.bucket,
            server.region,
            credentials("AWS", environment),
            Encryption.parse(server.encryption),
            !server.unsignedBody);
    return new Sides(
        first,
        pids("--pids", server.pids),
        compared.map(endpoints -> second(options.second, endpoints, environment, first)),
        pids("--vs-pids", options.second.pids),
        options.second.before.map(endpoints -> first.at("before", Endpoint.list(endpoints))));
  }

  /** Creates the second target; its defaults are the options of the first. */
  private static Target second(
      BenchmarkOptions.SecondServerOptions options,
      String endpoints,
      Map<String, String> environment,
      Target first) {
    var own = environment.containsKey("BENCH_VS_ACCESS_KEY_ID");
    return new Target(
        options.name,
        Endpoint.list(endpoints),
        options.bucket.orElse(first.bucket()),
        options.region.orElse(first.region()),
        own ? credentials("BENCH_VS", environment) : first.credentials(),
        options.encryption.map(Encryption::parse).orElse(first.encryption()),
        first.signBodies());
  }

  /** Reads the credentials from the variables that begin with the prefix. */
  public static Credentials credentials(String prefix, Map<String, String> environment) {
    return Credentials.of(
        required(environment, prefix + "_ACCESS_KEY_ID"),
        required(environment, prefix + "_SECRET_ACCESS_KEY"),
        environment.getOrDefault(prefix + "_SESSION_TOKEN", ""));
  }

  private static String required(Map<String, String> environment, String name) {
    var value = environment.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + " is not set in the environment");
    }
    return value;
  }

  private static List<Long> pids(String option, String text) {
    return text.isEmpty()
        ? List.of()
        : NumberRange.list(option, text, 1 << 22).stream().map(Integer::longValue).toList();
  }
}
