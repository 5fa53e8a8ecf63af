package coffer.simulation.jvm;

import coffer.simulation.jvm.hook.Hooks;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Code that runs at a {@link Site}.
 *
 * <p>Its arguments are the result (only at the return of a method that has one), then the receiver
 * (unless the method is static), then the method's arguments. An annotated method may leave out any
 * at the end, and may declare {@code Object} for a type that it cannot name. At the beginning of a
 * method, any result other than {@link Hooks#PROCEED} is returned in place of running it.
 */
public record Patch(Site site, Action action) {
  /** The code. */
  public interface Action {
    @Nullable Object run(Object[] arguments) throws Throwable;
  }

  /** The patches of a class's methods with {@link Replace}, {@link Before} or {@link After}. */
  public static List<Patch> declaredIn(Class<?> type) {
    var patches = new ArrayList<Patch>();
    for (var method : type.getDeclaredMethods()) {
      method.setAccessible(true);
      Action replacing = arguments -> invoke(method, arguments);
      Action observing =
          arguments -> {
            invoke(method, arguments);
            return Hooks.PROCEED;
          };
      for (var annotation : method.getAnnotations()) {
        patches.addAll(
            switch (annotation) {
              case Replace replace -> at(replace.value(), Site.Point.START, replacing);
              case Before before -> at(before.value(), Site.Point.START, observing);
              case After after -> at(after.value(), Site.Point.RETURN, observing);
              default -> List.of();
            });
      }
    }
    return patches;
  }

  private static List<Patch> at(String[] methods, Site.Point point, Action action) {
    return Stream.of(methods).map(name -> new Patch(new Site(name, point), action)).toList();
  }

  private static @Nullable Object invoke(Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(null, Arrays.copyOf(arguments, method.getParameterCount()));
    } catch (InvocationTargetException failed) {
      throw failed.getCause();
    } catch (IllegalArgumentException mismatch) {
      throw new LinkageError(method + " no longer fits the method that it patches", mismatch);
    }
  }
}
