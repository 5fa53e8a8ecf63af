package coffer.clients;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the declarations of nodes that start at the same time. */
@StartsCluster
final class ClusterDeclarationsIT {
  @Test
  void nodesThatStartTogetherCreateEachThingOnce(@TempDir Path folder) throws Exception {
    var file =
        Files.writeString(folder.resolve("coffer.conf"), "buckets = [late--zone2-az1--x-s3]");
    try (var cluster = new JoinedNodes(folder.resolve("first"), "--config", file.toString())) {
      cluster.join("zone2-az1", "zone3-az1");
      try (var s3 = cluster.first().s3()) {
        s3.headBucket(asked -> asked.bucket("late--zone2-az1--x-s3"));
      }
      JoinedNodes.stop(cluster.all());
      Files.writeString(file, DeclarationsIT.EVERYTHING);
      JoinedNodes.startAgain(cluster.all());
      cluster.all().forEach(DeclarationsIT::assertEverything);
    }
  }
}
