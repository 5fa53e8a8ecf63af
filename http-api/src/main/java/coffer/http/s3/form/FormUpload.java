package coffer.http.s3.form;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.StreamSubscriptionTimeoutTerminationMode;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A form whose fields have been read, and whose file is still to be read. */
sealed interface FormUpload {

  /** The fields before the file. */
  Form form();

  /** The length of the file, if it has been received. */
  OptionalLong length();

  /** The file, whose size is checked while it is read. */
  Entity file(SizeRange allowed);

  /** Ends the request if the file was not read. */
  void discard();

  /**
   * Reads a form up to its file.
   *
   * @return fails like {@link FormParser#accept}
   */
  static CompletionStage<FormUpload> open(S3Request request, String boundary) {
    var parser = new FormParser(boundary);
    return switch (request.entity()) {
      case Entity.Whole(var content) -> CompletableFuture.completedStage(whole(parser, content));
      case Entity.Streamed(var length, var bytes, var runBy) -> streamed(parser, bytes, runBy);
    };
  }

  private static FormUpload whole(FormParser parser, ByteString content) {
    var events = new ArrayList<>(parser.accept(content));
    events.addAll(parser.end());
    var file = ByteString.emptyByteString();
    for (var event : events) {
      if (event instanceof FormEvent.Data(var bytes)) {
        file = file.concat(bytes);
      }
    }
    return new Received(((FormEvent.Fields) events.getFirst()).form(), file);
  }

  private static CompletionStage<FormUpload> streamed(
      FormParser parser, Source<ByteString, ?> bytes, Materializer materializer) {
    return Streamed.events(parser, bytes)
        .prefixAndTail(1)
        .withAttributes(
            ActorAttributes.streamSubscriptionTimeout(
                Streamed.OPENED_AFTER_MAX, StreamSubscriptionTimeoutTerminationMode.cancel()))
        .runWith(Sink.head(), materializer)
        .thenApply(
            parts ->
                new Streamed(
                    ((FormEvent.Fields) parts.first().getFirst()).form(),
                    parts.second(),
                    materializer,
                    new AtomicBoolean()));
  }

  /** A form that has been received completely. */
  record Received(Form form, ByteString content) implements FormUpload {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(content.size());
    }

    @Override
    public Entity file(SizeRange allowed) {
      allowed.require(content.size());
      return new Entity.Whole(content.compact());
    }

    @Override
    public void discard() {}
  }

  /**
   * A form that is still being received.
   *
   * @param rest the events after the fields
   * @param opened whether the file is being read
   */
  record Streamed(
      Form form, Source<FormEvent, ?> rest, Materializer materializer, AtomicBoolean opened)
      implements FormUpload {
    private static final Duration OPENED_AFTER_MAX = Duration.ofMinutes(1);

    /** Stands for the end of the data, and is recognized by its identity. */
    private static final ByteString END = ByteString.fromArray(new byte[1]);

    private static Source<FormEvent, ?> events(FormParser parser, Source<ByteString, ?> bytes) {
      return bytes
          .concat(Source.single(END))
          .mapConcat(piece -> piece == END ? parser.end() : parser.accept(piece));
    }

    @Override
    public OptionalLong length() {
      return OptionalLong.empty();
    }

    @Override
    public Entity file(SizeRange allowed) {
      var seen = new long[1];
      var data =
          Source.lazySource(
              () -> {
                opened.set(true);
                return rest.mapConcat(event -> checked(event, allowed, seen));
              });
      return new Entity.Streamed(data, materializer);
    }

    private static List<ByteString> checked(FormEvent event, SizeRange allowed, long[] seen) {
      return switch (event) {
        case FormEvent.Fields again ->
            throw new IllegalStateException("a form has its fields once");
        case FormEvent.Data(var bytes) -> {
          seen[0] += bytes.size();
          allowed.requireNotAbove(seen[0]);
          yield List.of(bytes);
        }
        case FormEvent.End end -> {
          allowed.require(seen[0]);
          yield List.of();
        }
      };
    }

    @Override
    public void discard() {
      if (opened.compareAndSet(false, true)) {
        rest.runWith(Sink.cancelled(), materializer);
      }
    }
  }
}
