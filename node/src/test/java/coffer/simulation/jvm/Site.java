package coffer.simulation.jvm;

import java.lang.classfile.MethodModel;

/**
 * A place at which rewritten code calls a hook.
 *
 * @param method {@code package.Class#name}, which means all overloads unless the beginning of a
 *     descriptor follows, as in {@code java.lang.Thread#join(J}
 * @param atReturn whether the hook is called when the method returns, and not when it begins
 */
public record Site(String method, boolean atReturn) {
  private static final String AT_RETURN = "after ";

  static Site parse(String key) {
    return new Site(key.replace(AT_RETURN, ""), key.startsWith(AT_RETURN));
  }

  public String key() {
    return atReturn ? AT_RETURN + method : method;
  }

  /** The internal name of the class. */
  String owner() {
    return method.substring(0, method.indexOf('#')).replace('.', '/');
  }

  boolean matches(MethodModel candidate) {
    var wanted = method.substring(method.indexOf('#') + 1);
    return candidate.code().isPresent()
        && (candidate.methodName().stringValue() + candidate.methodType().stringValue())
            .startsWith(wanted.contains("(") ? wanted : wanted + "(");
  }
}
