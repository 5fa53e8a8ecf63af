package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.store.checksum.Hashes;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import coffer.store.replication.Replica;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A version in another store that may be a replica whose id was not recorded: its answer was lost,
 * or an earlier release or another tool has sent it. Size and ETag do not tell, so all of it is
 * compared. All calls block.
 */
record Candidate(SiteBucket bucket, Version there) {
  /** Empty if it differs from the version. Fails with status 403 if the site's key may not read. */
  Optional<Replica> asReplicaOf(SourceVersion version) {
    var info = version.withChecksums();
    var headers =
        bucket
            .link()
            .client()
            .send(
                "HEAD",
                bucket.path(there.key()),
                Map.of("versionId", there.id()),
                Map.of("x-amz-checksum-mode", "ENABLED"),
                new byte[0])
            .headers();
    boolean isEncrypted = headers.containsKey(CopyHeaders.ENCRYPTION);
    boolean isSame =
        (version.encryption().isEmpty()
                || info.encryption()
                    .algorithm()
                    .wireName()
                    .equals(headers.get(CopyHeaders.ENCRYPTION)))
            && hasMetadataOf(info, headers)
            && !Comparison.differs(info, State.of(tags(), headers))
            && (info.etag().equals(there.etag()) || version.md5(0, info.size()).equals(md5()));
    boolean hasChecksum =
        info.checksum()
            .map(own -> own.value().equals(headers.get(own.algorithm().header())))
            .orElse(true);
    return isSame
        ? Optional.of(new Replica(there.id(), isEncrypted, hasChecksum, false))
        : Optional.empty();
  }

  private static boolean hasMetadataOf(ObjectInfo version, Map<String, String> headers) {
    return CopyHeaders.forCoffer(CopyHeaders.metadataIn(headers))
        .equals(CopyHeaders.forCoffer(version.headers()));
  }

  private TagSet tags() {
    return bucket
        .link()
        .client()
        .send("GET", bucket.path(there.key()), Map.of("tagging", "", "versionId", there.id()))
        .xml("Tagging")
        .child("TagSet")
        .map(set -> TagSet.of(set, TagSet.OF_OBJECT_MAX))
        .orElse(TagSet.NONE);
  }

  private String md5() {
    var digest = Hashes.md5();
    try (var download =
        bucket
            .link()
            .client()
            .download(bucket.path(there.key()), Map.of("versionId", there.id()), Map.of())) {
      download.body().transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (IOException failed) {
      throw RemoteFailure.unanswered(bucket.link().site().endpoint(), failed);
    }
  }
}
