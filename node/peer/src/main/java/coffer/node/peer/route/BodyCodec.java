package coffer.node.peer.route;

import coffer.kms.ring.RowCodec;
import coffer.node.peer.PeerRefusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How a value is written as the body of a request or reply. A released form must not change. */
public record BodyCodec<T>(Function<T, byte[]> encoder, Decoder<T> decoder) {

  /** An empty body. Whatever a later release may send in its place is ignored. */
  public static final BodyCodec<Nothing> EMPTY =
      new BodyCodec<>(_ -> new byte[0], _ -> Nothing.NOTHING);

  public static final BodyCodec<byte[]> BYTES = new BodyCodec<>(bytes -> bytes, bytes -> bytes);

  /** One byte, 1 or 0. */
  public static final BodyCodec<Boolean> FLAG =
      new BodyCodec<>(flag -> new byte[] {(byte) (flag ? 1 : 0)}, bytes -> bytes[0] == 1);

  public static final BodyCodec<String> TEXT =
      new BodyCodec<>(
          text -> text.getBytes(StandardCharsets.UTF_8),
          bytes -> new String(bytes, StandardCharsets.UTF_8));

  public static final BodyCodec<List<String>> LINES =
      TEXT.as(lines -> String.join("\n", lines), text -> text.lines().toList());

  /** A reader of a body. Any exception means that the body is malformed. */
  @FunctionalInterface
  public interface Decoder<T> {
    T decode(byte[] body) throws IOException;
  }

  /** As {@link WireJson}. */
  public static <T> BodyCodec<T> json(Class<T> type) {
    return new BodyCodec<>(
        WireJson::bytes, body -> Objects.requireNonNull(WireJson.MAPPER.readValue(body, type)));
  }

  /** A JSON array. */
  public static <T> BodyCodec<List<T>> jsonList(Class<T> type) {
    return new BodyCodec<>(
        WireJson::bytes,
        body -> List.copyOf(WireJson.MAPPER.readerForListOf(type).<List<T>>readValue(body)));
  }

  /** The encoding of rows of the key ring: a version byte, then JSON. */
  public static <T> BodyCodec<T> row(Class<T> type) {
    var rows = new RowCodec<>(type);
    return new BodyCodec<>(rows::encode, rows::decode);
  }

  /** A line of text for each value. A body with more than {@code max} lines is malformed. */
  public static <T> BodyCodec<List<T>> lines(
      int max, Function<T, String> line, Function<String, T> parse) {
    return TEXT.as(
        values -> values.stream().map(line).collect(Collectors.joining("\n")),
        text -> {
          var lines = text.lines().limit(max + 1L).toList();
          if (lines.size() > max) {
            throw PeerRefusal.MALFORMED.because("more than " + max + " lines");
          }
          return lines.stream().map(parse).toList();
        });
  }

  /** The codec of another type, whose values are written as those of this one. */
  public <U> BodyCodec<U> as(Function<U, T> written, Function<T, U> read) {
    return new BodyCodec<>(
        value -> encode(written.apply(value)), body -> read.apply(decoder.decode(body)));
  }

  public byte[] encode(T value) {
    return encoder.apply(value);
  }

  public T decode(byte[] body) throws IOException {
    return decoder.decode(body);
  }
}
