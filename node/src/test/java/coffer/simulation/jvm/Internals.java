package coffer.simulation.jvm;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Access to the private members of patched classes. A missing member is a {@link LinkageError}. */
public final class Internals {
  /** The field that each patched class gains, for the state of its stand-in. */
  public static final String ATTACHMENT = "simulation$attachment";

  private Internals() {}

  public static Class<?> type(String name) {
    return reflect(() -> Class.forName(name));
  }

  public static Field field(Class<?> type, String name) {
    var field = reflect(() -> type.getDeclaredField(name));
    field.setAccessible(true);
    return field;
  }

  public static Method method(Class<?> type, String name, int parameters) {
    return find(type.getDeclaredMethods(), name, parameters);
  }

  public static <T> T get(Field field, @Nullable Object owner) {
    try {
      return cast(field.get(owner));
    } catch (IllegalAccessException failed) {
      throw changed(failed);
    }
  }

  public static <T> T get(Object owner, String name) {
    return get(field(owner.getClass(), name), owner);
  }

  public static void set(Field field, Object owner, @Nullable Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException failed) {
      throw changed(failed);
    }
  }

  public static <T> T call(Method method, @Nullable Object receiver, Object... arguments) {
    try {
      return cast(method.invoke(receiver, arguments));
    } catch (ReflectiveOperationException failed) {
      throw changed(failed);
    }
  }

  /** Calls the constructor that has so many parameters. */
  public static <T> T create(Class<T> type, @Nullable Object... arguments) {
    var constructor = find(type.getDeclaredConstructors(), type.getName(), arguments.length);
    return cast(reflect(() -> constructor.newInstance(arguments)));
  }

  private static <T extends Executable> T find(T[] candidates, String name, int parameters) {
    for (var candidate : candidates) {
      if (candidate.getName().equals(name) && candidate.getParameterCount() == parameters) {
        candidate.setAccessible(true);
        return candidate;
      }
    }
    throw new LinkageError("there is no " + name + " with " + parameters + " parameters");
  }

  @SuppressWarnings("unchecked") // The caller knows the member's type.
  private static <T> T cast(Object value) {
    return (T) value;
  }

  private static <T> T reflect(Callable<T> access) {
    try {
      return access.call();
    } catch (Exception failed) {
      throw changed(failed);
    }
  }

  private static LinkageError changed(Exception cause) {
    return new LinkageError("a patched class has changed", cause);
  }
}
