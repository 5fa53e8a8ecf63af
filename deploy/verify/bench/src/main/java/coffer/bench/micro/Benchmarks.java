package coffer.bench.micro;

import java.io.IOException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/** The launcher of the benchmarks in this package. */
public final class Benchmarks {
  private Benchmarks() {}

  /**
   * @param arguments JMH's command line: a regular expression for the names of benchmarks, and
   *     options
   * @throws IllegalArgumentException for invalid options
   */
  public static void run(String... arguments) throws RunnerException, IOException {
    try {
      var options = new CommandLineOptions(arguments);
      if (options.shouldHelp()) {
        options.showHelp();
      } else if (options.shouldList()) {
        new Runner(options).list();
      } else {
        new Runner(options).run();
      }
    } catch (CommandLineOptionException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }
}
