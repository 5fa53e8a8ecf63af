package coffer.http.s3.routing;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.bucketconfig.ChangeAbsentConfiguration;
import coffer.http.s3.operation.bucketconfig.GetAbsentConfiguration;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A row of the table of S3 operations: the requests, required actions, audit setting and handler of
 * an operation. See {@link S3Operations}.
 *
 * @param operation the name in the S3 API
 * @param subresource the query parameter that selects the operation; empty for none
 * @param variant distinguishes operations with the same method and subresource
 * @param actions the required IAM actions for general purpose buckets, without service prefix
 */
public record Route(
    String operation,
    String method,
    Target target,
    String subresource,
    Variant variant,
    Kinds kinds,
    String actions,
    Recording recording,
    S3Operation handler) {

  /** The type of resource that the path addresses. */
  public enum Target {
    SERVICE,
    BUCKET,
    OBJECT
  }

  /** The bucket types that support an operation. */
  public enum Kinds {
    ALL,
    GENERAL_PURPOSE,
    DIRECTORY
  }

  /** Whether requests are audited, and the event category. */
  public enum Recording {
    NONE,
    MANAGEMENT,
    DATA
  }

  /** The level of support for an operation. */
  public enum Support {
    FULL,
    /** The response is that for a bucket without such a configuration. */
    ABSENT,
    /** Rejected with the name of the feature. */
    UNSUPPORTED
  }

  /** A further criterion that distinguishes operations. */
  public enum Variant {
    PLAIN(""),
    /** The header with the source of a copy. */
    COPY("x-amz-copy-source"),
    VERSION_2("list-type"),
    /** A single configuration, selected by ID. */
    ONE("id"),
    /** The endpoint of directory buckets, or a signature for that service. */
    S3_EXPRESS("s3express");

    private final String word;

    Variant(String word) {
      this.word = word;
    }

    /** Finds the variant by its header, parameter or service. */
    static Variant of(String word) {
      return Stream.of(values())
          .filter(variant -> variant.word.equals(word))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException(word));
    }

    /**
     * @param service the service of the credential scope
     */
    boolean matches(S3Request request, String service) {
      return switch (this) {
        case PLAIN -> true;
        case COPY -> request.headers().has(word);
        case ONE -> request.query().has(word);
        case VERSION_2 -> {
          var version = request.query().first(word);
          if (!version.orElse("2").equals("2")) {
            throw new S3Exception(S3Error.InvalidArgument, "list-type must be 2.");
          }
          yield version.isPresent();
        }
        case S3_EXPRESS ->
            service.equals(word)
                || request.headers().first("host").orElse("").startsWith("s3express-control");
      };
    }
  }

  /** Handles a call, of whose parameters the handler sees only those of this operation. */
  public CompletionStage<S3Response> handle(S3Call call) {
    return handler.handle(S3Parameters.narrow(operation, call));
  }

  /** Returns the same operation for one call, whose response may begin with early headers. */
  public Route offering(EarlyHeaders early) {
    return with(call -> handler.handle(call, early));
  }

  /** Returns the same operation with another handler. */
  Route with(S3Operation other) {
    return new Route(
        operation, method, target, subresource, variant, kinds, actions, recording, other);
  }

  /** The level of support. */
  public Support support() {
    return switch (handler) {
      case Unsupported refused -> Support.UNSUPPORTED;
      case GetAbsentConfiguration absent -> Support.ABSENT;
      case ChangeAbsentConfiguration absent -> Support.ABSENT;
      default -> Support.FULL;
    };
  }

  /** Whether the operation only reads. */
  public boolean readOnly() {
    return method.equals("GET") || method.equals("HEAD");
  }
}
