package coffer.node.importer.verify;

import coffer.http.s3.header.EncodedWords;
import coffer.node.client.Download;
import coffer.node.client.listing.Version;
import coffer.node.importer.side.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads one version from both sides: its body to the end, its metadata, its tags and its lock. */
record ObjectComparison(PlainBucket source, PlainBucket target, Limits limits) {
  private static final int CHUNK_BYTES = 128 << 10;
  private static final String USER = "x-amz-meta-";
  private static final String ENCODING = "content-encoding";
  private static final List<String> STORED =
      List.of(
          "cache-control",
          "content-disposition",
          "content-language",
          "content-type",
          "expires",
          "x-amz-website-redirect-location",
          "x-amz-missing-meta");

  /** Empty if the two are equal. Values are not quoted, since they may be secret. */
  List<String> differences(String sourceId, Version copy) {
    limits.begin();
    return target.side().repeated(() -> attempt(sourceId, copy));
  }

  private List<String> attempt(String sourceId, Version copy) {
    var key = copy.key();
    try (var here = target.get(key, copy.id(), Map.of());
        var there = source.get(key, sourceId, acceptingCodingOf(here))) {
      var found = new ArrayList<String>();
      firstMismatch(there, here, copy.size())
          .ifPresent(at -> found.add("the content differs at byte " + at));
      var names = differing(metadata(there.headers()), metadata(here.headers()));
      if (!names.isEmpty()) {
        found.add("the metadata differs in " + String.join(", ", names));
      }
      if (isUnderKms(there) && !isUnderKms(here)) {
        found.add("only the source has it under SSE-KMS");
      }
      var tags = source.tags(key, sourceId);
      if (tags.isEmpty() && !there.headers().getOrDefault("x-amz-tagging-count", "0").equals("0")) {
        found.add("the source has tags that it does not show");
      } else if (!target.tags(key, copy.id()).equals(Optional.of(tags.orElse(Map.of())))) {
        found.add("the tags differ");
      }
      var wanted = source.retention(key, sourceId, there.headers());
      var present = target.retention(key, copy.id(), here.headers());
      if (!wanted.equals(present)) {
        found.add(
            "the retention is " + wanted + " in the source, and " + present + " in the target");
      }
      boolean isHeld = source.isHeld(key, sourceId, there.headers());
      if (isHeld != target.isHeld(key, copy.id(), here.headers())) {
        found.add("only " + (isHeld ? source : target).side() + " has a legal hold on it");
      }
      return found;
    }
  }

  /** Keeps a store from decompressing what is stored compressed. */
  private static Map<String, String> acceptingCodingOf(Download copy) {
    var coding = copy.headers().get(ENCODING);
    return coding == null ? Map.of() : Map.of("accept-encoding", coding);
  }

  /** The listed size only chooses the buffers: each body is read until it ends. */
  private OptionalLong firstMismatch(Download there, Download here, long listedSize) {
    var expected = new byte[Math.clamp(listedSize + 1, 1, CHUNK_BYTES)];
    var found = new byte[expected.length];
    for (long at = 0; ; at += expected.length) {
      int count = fill(source, there, expected);
      limits.read(count);
      int mismatch = Arrays.mismatch(expected, 0, count, found, 0, fill(target, here, found));
      if (mismatch >= 0) {
        return OptionalLong.of(at + mismatch);
      }
      if (count < expected.length) {
        return OptionalLong.empty();
      }
    }
  }

  private static int fill(PlainBucket bucket, Download download, byte[] buffer) {
    try {
      return download.body().readNBytes(buffer, 0, buffer.length);
    } catch (IOException failed) {
      throw bucket.side().broken(failed);
    }
  }

  /** Without what depends on the transfer: encoded words, {@code aws-chunked}, the default type. */
  private static Map<String, String> metadata(Map<String, String> headers) {
    var metadata = new HashMap<>(Map.of("content-type", "binary/octet-stream"));
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(USER)) {
            metadata.put(name, EncodedWords.decode(value));
          } else if (STORED.contains(name) && !value.isEmpty()) {
            metadata.put(name, value);
          }
        });
    metadata.put(
        ENCODING,
        Stream.of(headers.getOrDefault(ENCODING, "").split(","))
            .map(String::strip)
            .filter(coding -> !coding.isEmpty() && !coding.equalsIgnoreCase("aws-chunked"))
            .collect(Collectors.joining(",")));
    return metadata;
  }

  private static Set<String> differing(Map<String, String> one, Map<String, String> other) {
    var names = new TreeSet<>(one.keySet());
    names.addAll(other.keySet());
    names.removeIf(name -> one.containsKey(name) && one.get(name).equals(other.get(name)));
    return names;
  }

  private static boolean isUnderKms(Download download) {
    return download
        .headers()
        .getOrDefault("x-amz-server-side-encryption", "")
        .startsWith("aws:kms");
  }
}
