package coffer.simulation.jvm.hook;

import org.jspecify.annotations.Nullable;

/**
 * What rewritten code calls. The JDK uses it while it boots, so it must not need lambdas, string
 * concatenation or any class of the application.
 */
public final class Hooks {
  /** The result of a hook that lets the original method run. */
  public static final Object PROCEED = new Object();

  private static @Nullable Thread carrier;
  private static @Nullable Receiver receiver;

  /** The simulation's side of the hooks. */
  public interface Receiver {
    @Nullable Object call(String key, Object[] arguments) throws Throwable;

    long nanoTime();

    long currentTimeMillis();

    Thread currentThread();

    Object getStatic(String field) throws ReflectiveOperationException;

    void putStatic(String field, Object value);
  }

  private Hooks() {}

  /** Sends the hooks of the calling thread and of all virtual threads to the receiver. */
  public static void install(Receiver installed) {
    receiver = installed;
    carrier = Thread.currentThread();
  }

  public static void uninstall() {
    carrier = null;
  }

  /** False on the JVM's own threads, and between two runs. */
  public static boolean active() {
    return carrier != null
        && (Thread.currentThread() == carrier || Thread.currentThread().isVirtual());
  }

  public static @Nullable Object call(String key, Object[] arguments) throws Throwable {
    return receiver.call(key, arguments);
  }

  public static long nanoTime() {
    return active() ? receiver.nanoTime() : System.nanoTime();
  }

  public static long currentTimeMillis() {
    return active() ? receiver.currentTimeMillis() : System.currentTimeMillis();
  }

  public static Thread currentThread() {
    return active() ? receiver.currentThread() : Thread.currentThread();
  }

  public static Object getStatic(String field) throws ReflectiveOperationException {
    return receiver.getStatic(field);
  }

  public static void putStatic(Object value, String field) {
    receiver.putStatic(field, value);
  }
}
