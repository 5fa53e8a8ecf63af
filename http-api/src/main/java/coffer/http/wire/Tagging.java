package coffer.http.wire;

import coffer.store.object.TagSet;

/** The tags that a request has in a header or as its body. */
public final class Tagging {
  private Tagging() {}

  /** Returns the tags in the header; fails like {@link TagSet#ofRequest}. */
  public static TagSet ofHeader(S3Request request) {
    return request.headers().first(TagSet.HEADER).map(TagSet::ofRequest).orElse(TagSet.NONE);
  }

  /**
   * Parses a {@code Tagging} document.
   *
   * @param max maximum number of tags
   */
  public static TagSet parse(byte[] xml, int max) {
    return XmlBodies.TAGGING
        .read(xml)
        .child("TagSet")
        .map(set -> TagSet.of(set, max))
        .orElse(TagSet.NONE);
  }
}
