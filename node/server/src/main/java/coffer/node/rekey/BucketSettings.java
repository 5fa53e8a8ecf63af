package coffer.node.rekey;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketEncryption;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of buckets that make new objects use a leaked key. */
record BucketSettings(LeakedKeys keys, Exposure exposure) {
  /** Whether the bucket's default key has to be changed to the target. */
  boolean hasDefaultToMove(Bucket bucket) {
    return exposure.leak().targetArn() != null
        && bucket.kind() == BucketKind.GENERAL_PURPOSE
        && leakedDefault(bucket).isPresent();
  }

  /** Blocks. If the bucket has changed meanwhile, it stays as it is until the next pass. */
  void moveDefault(Bucket bucket, Buckets buckets) {
    var present = bucket.encryption();
    var moved =
        new BucketEncryption(
            present.algorithm(),
            Optional.ofNullable(exposure.leak().targetArn()),
            present.bucketKeyEnabled(),
            present.pinnedKeyArn());
    buckets.replace(bucket.withEncryption(moved)).toCompletableFuture().join();
  }

  /** Returns the settings that only the bucket's owner can change. */
  List<String> obstacles(Bucket bucket) {
    var keyArn = exposure.leak().keyArn();
    if (keyArn == null || exposure.leak().targetArn() == null) {
      return leakedDefault(bucket)
          .flatMap(exposure::obstacle)
          .map(reason -> "its default key " + reason)
          .stream()
          .toList();
    }
    var obstacles = new ArrayList<String>();
    if (bucket.encryption().pinnedKeyArn().filter(keyArn::equals).isPresent()) {
      obstacles.add(
          "a directory bucket cannot change its key: replace the bucket, or retire the key without"
              + " a target");
    }
    var key = keys.find(keyArn, "");
    var endings = new ArrayList<>(List.of(key.keyId() + "<"));
    for (var alias : keys.aliases(key)) {
      endings.add(key.account() + ":" + alias + "<");
      if (bucket.account().equals(key.account())) {
        endings.add(">" + alias + "<");
      }
    }
    bucket
        .configuration()
        .documents()
        .forEach(
            (name, xml) -> {
              if (endings.stream().anyMatch(xml::contains)) {
                obstacles.add("its configuration " + name + " names the key: change it");
              }
            });
    return obstacles;
  }

  private Optional<String> leakedDefault(Bucket bucket) {
    return bucket
        .encryption()
        .kmsMasterKeyId()
        .flatMap(keyId -> keys.names().arn(keyId, bucket.account()))
        .filter(exposure.leak()::covers);
  }
}
