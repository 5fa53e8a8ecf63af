package coffer.kms.operation;

import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a list.
 *
 * @param nextMarker the marker of the next page; null on the last page
 */
public record Page<T>(List<T> items, @Nullable String nextMarker) {

  public boolean truncated() {
    return nextMarker != null;
  }

  /**
   * Returns the page after the marker.
   *
   * @param sorted by {@code name}: all items, or at least one more than the page after the marker
   * @param marker from the previous page; null for the first page
   */
  public static <T> Page<T> of(
      List<T> sorted, Function<T, String> name, int limit, @Nullable String marker) {
    var after = after(marker);
    var rest = sorted.stream().filter(item -> name.apply(item).compareTo(after) > 0).toList();
    if (rest.size() <= limit) {
      return new Page<>(rest, null);
    }
    var items = rest.subList(0, limit);
    var last = name.apply(items.getLast()).getBytes(StandardCharsets.UTF_8);
    return new Page<>(items, Base64.getUrlEncoder().withoutPadding().encodeToString(last));
  }

  /** The name of the last item before the marker; empty for the first page. */
  public static String after(@Nullable String marker) {
    if (marker == null) {
      return "";
    }
    try {
      var name = ByteBuffer.wrap(Base64.getUrlDecoder().decode(marker));
      return StandardCharsets.UTF_8.newDecoder().decode(name).toString();
    } catch (IllegalArgumentException | CharacterCodingException e) {
      throw new KmsException(Code.InvalidMarkerException, "Could not deserialize marker");
    }
  }
}
