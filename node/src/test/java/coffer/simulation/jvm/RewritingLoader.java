package coffer.simulation.jvm;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/** The main class of a {@link PatchedJvm}. It loads the whole class path again, rewritten. */
public final class RewritingLoader extends ClassLoader {
  /** The file in the working directory that has the key of each {@link Site} on a line. */
  static final String SITES = "sites";

  private final Rewriter rewriter;

  private RewritingLoader(Rewriter rewriter) {
    super(getPlatformClassLoader());
    this.rewriter = rewriter;
  }

  /** Runs the main class that the first argument names, with the other arguments. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    var sites = Files.readAllLines(Path.of(SITES)).stream().map(Site::parse).toList();
    var loader = new RewritingLoader(new Rewriter(sites));
    Thread.currentThread().setContextClassLoader(loader);
    Object others = Arrays.copyOfRange(arguments, 1, arguments.length);
    loader.loadClass(arguments[0]).getMethod("main", String[].class).invoke(null, others);
  }

  static byte[] read(String internalName) throws IOException {
    try (var in = getSystemResourceAsStream(internalName + ".class")) {
      if (in == null) {
        throw new NoSuchFileException(internalName + ".class");
      }
      return in.readAllBytes();
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try {
      var bytes = rewriter.rewrite(read(name.replace('.', '/')));
      return defineClass(name, bytes, 0, bytes.length, getClass().getProtectionDomain());
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    return getSystemResource(name);
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    return getSystemResources(name);
  }
}
