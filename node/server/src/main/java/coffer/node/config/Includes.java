package coffer.node.config;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that one configuration includes, with limits on all of them together. */
final class Includes implements ConfigIncluder, ConfigIncluderFile {
  private static final Logger LOG = LoggerFactory.getLogger(Includes.class);
  private static final int DEPTH_MAX = 16;
  private static final int FILES_MAX = 1000;

  private final BiFunction<Path, ConfigIncluder, ConfigObject> parser;
  private final Deque<Path> open = new ArrayDeque<>();
  private int files;
  private long bytesLeft;

  /**
   * @param bytesMax of the file and all that it includes
   */
  Includes(Path file, long bytesMax, BiFunction<Path, ConfigIncluder, ConfigObject> parser) {
    this.parser = parser;
    this.bytesLeft = bytesMax - file.toFile().length();
    open.push(file);
  }

  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return this;
  }

  /** The name is relative to the including file. */
  @Override
  public ConfigObject include(ConfigIncludeContext context, String what) {
    return includeFile(context, open.element().resolveSibling(UserPath.of(what)).toFile());
  }

  /** As in HOCON, the name may lack its extension, and the file may be missing unless required. */
  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File what) {
    var names = what.isFile() ? Stream.of("") : Stream.of(".conf", ".json", ".properties");
    var found = names.map(end -> Path.of(what + end)).filter(Files::isRegularFile).toList();
    if (found.isEmpty()) {
      if (!context.parseOptions().getAllowMissing()) {
        throw invalid("requires the file " + what + ", which does not exist");
      }
      LOG.warn("the configuration file {} includes {}, which does not exist", open.element(), what);
    }
    var merged = ConfigFactory.empty().root();
    for (var file : found) {
      merged = merged.withFallback(parse(file));
    }
    return merged;
  }

  private ConfigObject parse(Path file) {
    var place = file.toAbsolutePath().normalize();
    if (open.stream().anyMatch(outer -> outer.toAbsolutePath().normalize().equals(place))) {
      throw invalid("includes " + file + ", which so includes itself");
    }
    if (open.size() > DEPTH_MAX) {
      throw invalid("includes " + file + ": includes may be nested 16 deep");
    }
    bytesLeft -= file.toFile().length();
    if (++files > FILES_MAX || bytesLeft < 0) {
      throw invalid("includes " + file + ": a configuration may have 1,000 includes and 16 MiB");
    }
    open.push(file);
    try {
      return parser.apply(file, this);
    } finally {
      open.pop();
    }
  }

  private StartException invalid(String problem) {
    return new StartException("the configuration file " + open.element() + " " + problem);
  }
}
