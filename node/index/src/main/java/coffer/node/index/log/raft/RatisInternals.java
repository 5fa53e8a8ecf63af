package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.apache.ratis.server.RaftServer;

/** Access to private members of Ratis's server, for the workarounds that its API does not allow. */
final class RatisInternals {
  private static final String PACKAGE = "org.apache.ratis.server.impl.";
  private static final Field ROLE = field("RaftServerImpl", "role");

  private RatisInternals() {}

  /** The {@code RoleInfo} of a replica. */
  static Object role(RaftServer.Division division) {
    return get(ROLE, division);
  }

  static Field field(String type, String name) {
    try {
      return field(Class.forName(PACKAGE + type), name);
    } catch (ClassNotFoundException e) {
      throw unsupported(e);
    }
  }

  static Field field(Class<?> type, String name) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  static Method method(String type, String name, Class<?>... parameters) {
    try {
      var method = Class.forName(PACKAGE + type).getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  static Object get(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw unsupported(e);
    }
  }

  static void set(Field field, Object owner, Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw unsupported(e);
    }
  }

  static void call(Method method, Object owner, Object... arguments) {
    try {
      method.invoke(owner, arguments);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static IllegalStateException unsupported(ReflectiveOperationException cause) {
    return new IllegalStateException("unsupported version of Ratis", cause);
  }
}
