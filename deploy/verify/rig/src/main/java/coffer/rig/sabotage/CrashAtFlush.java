package coffer.rig.sabotage;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A crash of the node between a write and its flush, a moment that signals rarely hit: {@code
 * -javaagent:rig-sabotage.jar=flushes:FILE}. FILE contains a number; once it exists, the node
 * completes this many flushes, and exits in place of the next one. The written data is then in the
 * disk's cache, but not on the disk. RocksDB's own flushes are not counted.
 */
public final class CrashAtFlush {
  static final String ARGUMENT = "flushes:";

  private static final ClassDesc CHANNEL = ClassDesc.of("java.nio.channels.FileChannel");
  private static final int KILLED = 137;
  private static final long NOT_READ = -1;

  private static volatile Path countFile = Path.of("");
  private static final AtomicLong LEFT = new AtomicLong(NOT_READ);

  private CrashAtFlush() {}

  /** Returns the JVM option that loads the agent in this jar, with the file of the number. */
  public static String option(Path jar, Path file) {
    return "-javaagent:" + jar + "=" + ARGUMENT + file;
  }

  /** Whether a JVM option is such an {@link #option}. */
  public static boolean isOption(String option) {
    return option.startsWith("-javaagent:") && option.contains("=" + ARGUMENT);
  }

  static void count(Path file, Instrumentation instrumentation) {
    countFile = file;
    instrumentation.addTransformer(new Transformer());
  }

  /** Replaces {@link FileChannel#force}. */
  public static void force(FileChannel file, boolean metadata) throws IOException {
    if (Files.exists(countFile) && isLast()) {
      Runtime.getRuntime().halt(KILLED);
    }
    file.force(metadata);
  }

  private static boolean isLast() throws IOException {
    LEFT.compareAndSet(NOT_READ, Long.parseLong(Files.readString(countFile).strip()));
    return LEFT.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
  }

  /**
   * Returns the class with its calls of {@link FileChannel#force} redirected to this class; null if
   * it has none.
   */
  static byte @Nullable [] rewrite(byte[] bytes) {
    var file = ClassFile.of();
    var model = file.parse(bytes);
    var found = new boolean[1];
    var changed =
        file.transformClass(
            model,
            ClassTransform.transformingMethodBodies(
                (code, element) -> {
                  if (element instanceof InvokeInstruction call
                      && call.owner().asSymbol().equals(CHANNEL)
                      && call.name().equalsString("force")) {
                    found[0] = true;
                    code.invokestatic(
                        ClassDesc.of(CrashAtFlush.class.getName()),
                        "force",
                        MethodTypeDesc.of(
                            ConstantDescs.CD_void, CHANNEL, ConstantDescs.CD_boolean));
                  } else {
                    code.with(element);
                  }
                }));
    return found[0] ? changed : null;
  }

  private static final class Transformer implements ClassFileTransformer {
    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String className,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      boolean writes =
          className != null
              && (className.startsWith("org/apache/ratis/") || className.startsWith("coffer/"))
              && !className.startsWith("org/apache/ratis/thirdparty/")
              && !className.startsWith("coffer/rig/");
      try {
        return writes ? rewrite(bytes) : null;
      } catch (Throwable impossible) {
        // The JVM ignores exceptions of transformers, and the node would flush uncounted.
        System.err.println("rig-sabotage: " + className + ": " + impossible);
        Runtime.getRuntime().halt(SabotageAgent.FAILED);
        return null;
      }
    }
  }
}
