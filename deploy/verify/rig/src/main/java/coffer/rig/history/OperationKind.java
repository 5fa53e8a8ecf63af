package coffer.rig.history;

import java.util.Locale;

/** The kinds of operations. */
public enum OperationKind {
  PUT,
  GET,
  HEAD,
  DELETE,
  COPY,
  RENAME,
  MULTIPART,
  LIST;

  /** Whether it can change a key. */
  public boolean writes() {
    return switch (this) {
      case PUT, DELETE, COPY, RENAME, MULTIPART -> true;
      case GET, HEAD, LIST -> false;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
