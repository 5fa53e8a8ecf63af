package coffer.node.peer.route;

import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.function.Function;

/** How a request is written: as the tail of its path, as its body, or as both. */
public record RequestCodec<Q>(
    Function<Q, String> tail, Function<Q, byte[]> body, Decoder<Q> decoder) {

  /** The name of a group of the index, as the tail of the path. */
  public static final RequestCodec<String> GROUP = inPath(group -> group, group -> group);

  /** A reader of a request. Any exception means that the request is malformed. */
  @FunctionalInterface
  public interface Decoder<Q> {
    Q decode(String tail, byte[] body) throws IOException;
  }

  public static <Q> RequestCodec<Q> inBody(BodyCodec<Q> codec) {
    return new RequestCodec<>(_ -> "", codec::encode, (_, body) -> codec.decode(body));
  }

  public static <Q> RequestCodec<Q> inPath(Function<Q, String> tail, Function<String, Q> parse) {
    return new RequestCodec<>(tail, _ -> new byte[0], (text, _) -> parse.apply(text));
  }

  /** The path with the tail of a request. */
  String target(PeerPath path, Q request) {
    return path.text() + tail.apply(request);
  }

  /** Reads a request, or refuses it. The refusal quotes nothing, since a body may hold keys. */
  Q read(Call call) {
    try {
      return decoder.decode(call.tail(), call.body());
    } catch (RefusalException refused) {
      throw refused;
    } catch (IOException | RuntimeException malformed) {
      throw PeerRefusal.MALFORMED.because("a malformed request: " + Reason.kind(malformed));
    }
  }
}
