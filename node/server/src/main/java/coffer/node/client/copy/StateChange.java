package coffer.node.client.copy;

import coffer.node.client.Answer;
import coffer.node.client.SignedClient;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.TagSet;
import coffer.store.text.XmlWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A request that changes the tags, the legal hold or the retention of a copied version. */
public record StateChange(String subresource, byte[] document, boolean bypassesGovernance) {
  private StateChange(String subresource, byte[] document) {
    this(subresource, document, false);
  }

  public static StateChange tags(TagSet tags) {
    return new StateChange("tagging", tags.xml());
  }

  public static StateChange legalHold(boolean isHeld) {
    var status = isHeld ? ObjectLock.ON : ObjectLock.OFF;
    return new StateChange(
        "legal-hold", XmlWriter.document("LegalHold").text("Status", status).bytes());
  }

  /**
   * @param retention empty to remove it
   */
  public static StateChange retention(Optional<Retention> retention) {
    var xml = XmlWriter.document("Retention");
    retention.ifPresent(
        one -> xml.text("Mode", one.mode().name()).text("RetainUntilDate", one.until().toString()));
    return new StateChange("retention", xml.bytes());
  }

  public StateChange bypassingGovernance() {
    return new StateChange(subresource, document, true);
  }

  public Answer send(SignedClient client, String path, String versionId) {
    var query = Map.of(subresource, "", "versionId", versionId);
    var headers = new HashMap<>(CopyHeaders.ofDocument(document));
    if (bypassesGovernance) {
      headers.put("x-amz-bypass-governance-retention", "true");
    }
    return client.send("PUT", path, query, headers, document);
  }
}
