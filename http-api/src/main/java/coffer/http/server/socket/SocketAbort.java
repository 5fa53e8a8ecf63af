package coffer.http.server.socket;

import java.util.function.Consumer;
import org.apache.pekko.stream.Attributes;

/**
 * {@link SocketStage#abort} for the other stages of its stream. Failing is not enough for them: a
 * stage that reads has already ended if the client has closed its side.
 */
public record SocketAbort(Consumer<String> withReason) implements Attributes.Attribute {
  public static final SocketAbort NONE = new SocketAbort(_ -> {});
}
