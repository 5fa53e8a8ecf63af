package coffer.http.s3.operation.listing;

import coffer.http.s3.header.NumberParameters;
import coffer.http.wire.Query;
import coffer.store.text.PercentCoding;
import java.util.Optional;

/**
 * The encoding of keys and prefixes in the XML of a listing: verbatim or percent-encoded ({@code
 * encoding-type=url}). Only the request decides: a client that has not asked does not decode.
 */
enum KeyEncoding {
  VERBATIM,
  URL;

  /**
   * Validates {@code encoding-type}; fails with InvalidArgument for values other than {@code url}.
   * Call it before any look-up.
   *
   * @return whether the client requested the encoding
   */
  static boolean check(Query query) {
    var asked = query.first("encoding-type");
    if (asked.isPresent() && !asked.get().equalsIgnoreCase("url")) {
      throw NumberParameters.invalid(
          "encoding-type", asked.get(), "Invalid Encoding Method specified in Request");
    }
    return asked.isPresent();
  }

  static KeyEncoding of(Query query) {
    return check(query) ? URL : VERBATIM;
  }

  String of(String key) {
    return switch (this) {
      case VERBATIM -> key;
      case URL -> PercentCoding.encode(key, true);
    };
  }

  /** The {@code EncodingType} element. */
  Optional<String> encodingType() {
    return switch (this) {
      case VERBATIM -> Optional.empty();
      case URL -> Optional.of("url");
    };
  }
}
