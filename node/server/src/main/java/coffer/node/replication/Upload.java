package coffer.node.replication;

import coffer.node.client.copy.Original;
import coffer.node.client.copy.VersionUpload;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The upload of one version to a site, which outlasts failed attempts. It has the parts that the
 * version has here, so that ETags and checksums come out the same. For one thread.
 */
final class Upload {
  private final AtomicLong arrived = new AtomicLong();
  private Optional<VersionUpload> begun = Optional.empty();
  private int unversioned;

  /** How the destination checks the bodies. */
  enum Check {
    /** By the version's checksum, which it is known to take; without one, by MD5. */
    CHECKSUM,
    /** By MD5 too, since it may ignore the checksum. */
    BOTH,
    MD5
  }

  VersionUpload.Receipt send(
      Link link,
      String path,
      SourceVersion version,
      Map<String, String> query,
      Map<String, String> headers,
      Check check) {
    var upload = begun.orElseGet(() -> new VersionUpload(link::client, path, new Counted(arrived)));
    begun = Optional.of(upload);
    arrived.set(0);
    var info = version.withChecksums();
    var checksum = info.checksum().filter(_ -> check != Check.MD5);
    boolean withMd5 =
        check != Check.CHECKSUM
            || checksum.isEmpty()
            || info.parts().stream().anyMatch(part -> part.checksum().isEmpty());
    return upload.send(
        new VersionUpload.Request(
            query,
            headers,
            info.size(),
            info.parts(),
            checksum,
            new Decrypted(link, version, withMd5)));
  }

  /** The bytes of the parts that the destination had at the end of the last attempt. */
  long arrived() {
    return arrived.get();
  }

  /** Notes that a write has got no version id; true the first time. */
  boolean isFirstWithoutId() {
    return ++unversioned == 1;
  }

  /** Gives up the parts that were sent, if any. */
  void abort() {
    begun.ifPresent(VersionUpload::abort);
  }

  private record Counted(AtomicLong sum) implements VersionUpload.Policy {
    @Override
    public void arrived(long bytes) {
      sum.addAndGet(bytes);
    }
  }

  private record Decrypted(Link link, SourceVersion version, boolean withMd5) implements Original {
    @Override
    public Original.Body open(long from, long length) {
      var plaintext = version.read(from, length);
      return to -> version.copy(plaintext, (bytes, count) -> link.write(to, bytes, count));
    }

    @Override
    public Optional<String> md5(long from, long length) {
      return withMd5 ? Optional.of(version.md5(from, length)) : Optional.empty();
    }
  }
}
