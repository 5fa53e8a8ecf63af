package coffer.node.importer.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ReplicationRulesTest {
  @Test
  void eachRuleIsReportedWithItsBucketAndWhatWillDiffer() {
    var xml =
        """
        <ReplicationConfiguration><Role></Role>
        <Rule><ID>one</ID><DeleteReplication><Status>Enabled</Status></DeleteReplication>
        <Destination><Bucket>arn:minio:replication::3f6c:copy</Bucket></Destination></Rule>
        <Rule><Destination><Bucket>arn:aws:s3:::other</Bucket></Destination></Rule>
        </ReplicationConfiguration>\
        """;
    var said =
        ReplicationRules.leftBehind(
            XmlElement.parse(xml.getBytes(StandardCharsets.UTF_8), Setting.REPLICATION.root));
    assertEquals(2, said.size());
    assertTrue(said.getFirst().matches("rule one: .*SITE/copy.*deletions of versions"));
    assertTrue(said.getLast().endsWith("SITE/other"));
  }
}
