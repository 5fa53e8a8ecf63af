package coffer.simulation.jvm;

import java.lang.classfile.MethodModel;

/**
 * A place at which rewritten code calls a hook.
 *
 * @param method {@code package.Class#name}, which means all overloads unless the beginning of a
 *     descriptor follows, as in {@code java.lang.Thread#join(J}
 */
public record Site(String method, Point point) {
  /** A comparison with a smaller number is taken to be about something other than a bound. */
  public static final int BOUND_MIN = 16;

  /** Where in the method the hook is called. */
  public enum Point {
    START,
    RETURN,
    /** Before the comparison of a count with its bound; see {@link BoundCalls}. */
    BOUND
  }

  static Site parse(String key) {
    var words = key.split(" ", 2);
    return new Site(words[1], Point.valueOf(words[0]));
  }

  public String key() {
    return point + " " + method;
  }

  /** The internal name of the class. */
  String owner() {
    return method.substring(0, method.indexOf('#')).replace('.', '/');
  }

  boolean matches(MethodModel candidate) {
    var wanted = method.substring(method.indexOf('#') + 1);
    return candidate.code().isPresent()
        && (candidate.methodName().stringValue() + candidate.methodType().stringValue())
            .startsWith(wanted.contains("(") ? wanted : wanted + "(")
        && (point != Point.BOUND || BoundCalls.find(candidate).isPresent());
  }
}
