package coffer.rig.sabotage;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that plants a bug, {@code -javaagent:rig-sabotage.jar=NAME} with a name of {@link
 * Sabotage}, or lets the node crash at a flush, see {@link CrashAtFlush}. If the bug cannot be
 * planted, the node exits with code {@value #FAILED}.
 */
public final class SabotageAgent {
  static final int FAILED = 3;
  static final String PLANTED = "rig-sabotage: planted ";

  private SabotageAgent() {}

  /** Called by the JVM before {@code main}. */
  public static void premain(String name, Instrumentation instrumentation) {
    if (name.startsWith(CrashAtFlush.ARGUMENT)) {
      CrashAtFlush.count(Path.of(name.substring(CrashAtFlush.ARGUMENT.length())), instrumentation);
      return;
    }
    try {
      var bug = Sabotage.of(name);
      check(bug, ClassLoader.getSystemClassLoader());
      instrumentation.addTransformer(new Transformer(bug));
    } catch (IOException | RuntimeException impossible) {
      fail(impossible);
    }
  }

  /**
   * Checks that a bug can be planted into the classes on the class path.
   *
   * @throws IOException if a class is missing
   * @throws IllegalArgumentException if a method is missing, or the action does not fit it
   */
  static void check(Sabotage bug, ClassLoader loader) throws IOException {
    for (var edit : bug.edits()) {
      try (var in = loader.getResourceAsStream(edit.internalName() + ".class")) {
        if (in == null) {
          throw new IOException("there is no class " + edit.className());
        }
        Rewriter.rewrite(in.readAllBytes(), edit.method(), edit.action());
      }
    }
  }

  private static void fail(Throwable cause) {
    System.err.println("rig-sabotage: " + cause);
    Runtime.getRuntime().halt(FAILED);
  }

  private static final class Transformer implements ClassFileTransformer {
    private final Sabotage bug;

    private Transformer(Sabotage bug) {
      this.bug = bug;
    }

    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String className,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      var edit =
          bug.edits().stream().filter(each -> each.internalName().equals(className)).findFirst();
      if (edit.isEmpty()) {
        return null;
      }
      try {
        var changed = Rewriter.rewrite(bytes, edit.get().method(), edit.get().action());
        System.err.println(PLANTED + bug.word());
        return changed;
      } catch (Throwable impossible) {
        // The JVM ignores exceptions of transformers, and the node would run without the bug.
        fail(impossible);
        return null;
      }
    }
  }
}
