package coffer.http.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;

/**
 * The limits of request bodies that are read into a tree of JSON nodes. Without them, the tree of
 * one megabyte of empty objects takes 30 times as much memory.
 */
public final class JsonBodies {
  private static final int DEPTH_MAX = 16;
  private static final int TOKENS_MAX = 10_000;

  private JsonBodies() {}

  /** A new factory of parsers with these limits. */
  public static JsonFactory limited() {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(DEPTH_MAX)
                .maxTokenCount(TOKENS_MAX)
                .build())
        .build();
  }

  /** Says why a body was refused. The parser's own message would quote the request. */
  public static String problem(IOException failure) {
    return failure instanceof StreamConstraintsException
        ? "The request has more than %d tokens or %d levels of JSON, or a name or number that is too long."
            .formatted(TOKENS_MAX, DEPTH_MAX)
        : "The request is not a JSON object.";
  }
}
