package coffer.node.importer.bucket;

import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.LifecycleRequest;
import coffer.store.StoreException;
import coffer.store.bucket.BucketKind;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The lifecycle rules that Coffer can enforce. What is left out makes a rule delete less, never
 * more: an action goes alone, but a rule with an unknown filter goes as a whole. A pure function.
 */
final class LifecycleRules {
  private static final Set<String> ACTIONS_LEFT_OUT =
      Set.of(
          "DelMarkerExpiration",
          "ExpiredObjectAllVersions",
          "NoncurrentVersionTransition",
          "Transition");

  private LifecycleRules() {}

  /**
   * @param leftOut is told what is left out, and why
   * @return empty if no rule remains
   */
  static Optional<byte[]> of(XmlElement configuration, Consumer<String> leftOut) {
    var kept = new ArrayList<XmlElement>();
    for (var rule : configuration.children("Rule")) {
      var name = "rule " + rule.childText("ID").orElse("without an id");
      var reduced = without(rule, action -> leftOut.accept(name + ": Coffer has no " + action));
      try {
        LifecycleRequest.check(BucketKind.GENERAL_PURPOSE, document(List.of(reduced)));
        kept.add(reduced);
      } catch (S3Exception | StoreException refused) {
        leftOut.accept(name + " is left out: " + refused.getMessage());
      }
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of(document(kept));
  }

  private static XmlElement without(XmlElement element, Consumer<String> action) {
    var children = new ArrayList<XmlElement>();
    for (var child : element.children()) {
      if (!ACTIONS_LEFT_OUT.contains(child.name())) {
        children.add(without(child, action));
      } else if (!child.text().equals("false")) {
        action.accept(child.name());
      }
    }
    return new XmlElement(element.name(), element.text(), children);
  }

  private static byte[] document(List<XmlElement> rules) {
    var xml = XmlWriter.document(Setting.LIFECYCLE.root);
    rules.forEach(xml::element);
    return xml.bytes();
  }
}
