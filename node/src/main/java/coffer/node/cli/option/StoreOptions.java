package coffer.node.cli.option;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that talks to a running store. */
public final class StoreOptions extends SharedOptions {
  @Option(
      names = {"--url", "--store-url"},
      paramLabel = "URL",
      description = URL)
  private @Nullable String url;

  @Override
  public Optional<String> url() {
    return Optional.ofNullable(url);
  }
}
