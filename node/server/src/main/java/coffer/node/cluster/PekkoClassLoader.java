package coffer.node.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Optional;
import org.apache.pekko.actor.BootstrapSetup;

/**
 * The class loader of an actor system: the application's, but with the manifests of Pekko's own
 * jars only. Pekko reads all manifests at a start to compare its modules' versions, and reading
 * that of a signed jar verifies the signature file, a tenth of a second for nothing.
 */
public final class PekkoClassLoader extends ClassLoader {
  private static final String MANIFEST = "META-INF/MANIFEST.MF";

  static {
    registerAsParallelCapable();
  }

  /** One for all starts in a process, since the parsed settings are cached by their loader. */
  private static final PekkoClassLoader SHARED =
      new PekkoClassLoader(PekkoClassLoader.class.getClassLoader());

  PekkoClassLoader(ClassLoader application) {
    super("pekko", application);
  }

  /**
   * How an actor system is started.
   *
   * @param settings that take precedence over {@code application.conf}
   */
  public static BootstrapSetup setup(Config settings) {
    return BootstrapSetup.create(
        Optional.of(SHARED), Optional.of(settings.withFallback(settings())), Optional.empty());
  }

  /** Those of {@code application.conf} and the libraries. */
  static Config settings() {
    return ConfigFactory.load(SHARED);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    var found = super.getResources(name);
    return name.equals(MANIFEST)
        ? Collections.enumeration(
            Collections.list(found).stream().filter(PekkoClassLoader::isOfPekko).toList())
        : found;
  }

  private static boolean isOfPekko(URL manifest) {
    var jar = manifest.getPath();
    return jar.startsWith("pekko-", jar.lastIndexOf('/', jar.lastIndexOf('!')) + 1);
  }
}
