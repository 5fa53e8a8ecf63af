package coffer.http.server;

import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.scaladsl.model.MediaRange;
import org.apache.pekko.http.scaladsl.model.MediaType;
import scala.collection.immutable.List$;

/**
 * A content type that a response carries exactly as it was stored. Pekko HTTP's factories add a
 * slash to {@code foo} and refuse {@code image/*}. So this extends a class that is sealed for
 * Scala; a test pins it to Pekko HTTP 1.4.2.
 */
final class VerbatimContentType extends MediaType.Binary {
  private VerbatimContentType(String value) {
    super(
        value,
        "application",
        "octet-stream",
        MediaType.NotCompressible$.MODULE$,
        List$.MODULE$.empty());
  }

  /**
   * @param value a single line of ASCII
   */
  static ContentType rendered(String value) {
    return new VerbatimContentType(value).toContentType();
  }

  /** Java does not accept the signature that Scala has generated for this method. */
  @Override
  public MediaRange withQValue(double quality) {
    return withQValue((float) quality);
  }
}
