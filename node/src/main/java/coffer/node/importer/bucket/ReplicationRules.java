package coffer.node.importer.bucket;

import coffer.store.text.XmlElement;
import java.util.List;

/**
 * What an import says of replication rules. It carries none over: they name their destinations by
 * ids of the source, which keeps the credentials, and still writes to them.
 */
final class ReplicationRules {
  private ReplicationRules() {}

  /** A sentence for each rule, with what it takes to write it again. */
  static List<String> leftBehind(XmlElement source) {
    return source.children("Rule").stream().map(ReplicationRules::sentence).toList();
  }

  private static String sentence(XmlElement rule) {
    var arn = rule.child("Destination").flatMap(to -> to.childText("Bucket")).orElse("");
    boolean deletes =
        rule.child("DeleteReplication")
            .flatMap(setting -> setting.childText("Status"))
            .filter("Enabled"::equals)
            .isPresent();
    return ("rule %s: the source does not give out the credentials of its destination. Add the site"
            + " with coffer target add, and a rule for arn:coffer:site:::SITE/%s%s")
        .formatted(
            rule.childText("ID").orElse("without an id"),
            arn.substring(arn.lastIndexOf(':') + 1),
            deletes ? ". Unlike this rule, Coffer never replicates deletions of versions" : "");
  }
}
