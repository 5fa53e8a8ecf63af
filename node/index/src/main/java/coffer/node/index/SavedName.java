package coffer.node.index;

import java.util.Optional;

/**
 * The name of an object, of one of its versions, or of an upload in a backup.
 *
 * @param versionId empty in a bucket that has never had versioning
 */
public record SavedName(
    String bucket, String key, Optional<String> versionId, Optional<String> uploadId) {
  /** One line that is safe in a terminal: whatever is not printed as itself is escaped. */
  @Override
  public String toString() {
    var line = new StringBuilder(bucket).append('/');
    key.codePoints().forEach(point -> line.append(escaped(point)));
    versionId.ifPresent(id -> line.append(" (version ").append(id).append(')'));
    uploadId.ifPresent(id -> line.append(" (upload ").append(id).append(')'));
    return line.toString();
  }

  private static String escaped(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          "\\u%04x".formatted(point);
      default -> point == '\\' ? "\\\\" : Character.toString(point);
    };
  }
}
