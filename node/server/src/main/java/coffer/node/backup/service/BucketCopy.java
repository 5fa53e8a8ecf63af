package coffer.node.backup.service;

import coffer.policy.CopiedResource;
import coffer.policy.PolicyDocument;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketOriginals;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.event.EventDocuments;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of a bucket that is restored under another name. It is never more open than the
 * original, as that was saved or as it is today. Pure functions.
 */
final class BucketCopy {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String VERSION = "2012-10-17";

  private BucketCopy() {}

  /**
   * Keeps only the denials of the policy. The copy neither notifies nor replicates: its changes
   * would pass for the original's at the other end.
   *
   * @param renamed the saved configuration under the new name
   * @param present the bucket of the saved name and account, if the store has one
   */
  static Bucket of(Bucket renamed, Bucket saved, Optional<Bucket> present) throws IOException {
    var copy =
        BucketOriginals.in(renamed, saved)
            .withPolicy(
                denials(Stream.concat(Stream.of(saved), present.stream()).toList(), renamed))
            .withDocument(EventDocuments.NOTIFICATION, Optional.empty())
            .withDocument(EventDocuments.REPLICATION, Optional.empty());
    return present.map(today -> asClosedAs(copy, today)).orElse(copy);
  }

  private static Bucket asClosedAs(Bucket copy, Bucket today) {
    var blocked =
        copy.withPublicAccessBlock(
            Stream.concat(copy.publicAccessBlock().stream(), today.publicAccessBlock().stream())
                .reduce(BucketCopy::both));
    if (!ObjectOwnership.hasAcls(copy)) {
      return blocked;
    }
    if (!ObjectOwnership.hasAcls(today)) {
      return ObjectOwnership.BUCKET_OWNER_ENFORCED.in(blocked);
    }
    return BucketAcl.in(blocked, BucketAcl.of(today));
  }

  private static PublicAccessBlock both(PublicAccessBlock one, PublicAccessBlock other) {
    return new PublicAccessBlock(
        one.blockPublicAcls() || other.blockPublicAcls(),
        one.ignorePublicAcls() || other.ignorePublicAcls(),
        one.blockPublicPolicy() || other.blockPublicPolicy(),
        one.restrictPublicBuckets() || other.restrictPublicBuckets());
  }

  private static Optional<String> denials(List<Bucket> originals, Bucket copy) throws IOException {
    var statements = new LinkedHashSet<ObjectNode>();
    for (var original : originals) {
      if (original.policy().isPresent()) {
        var policy = NodeCall.JSON.readTree(original.policy().get().replaceFirst("^\uFEFF", ""));
        for (var statement : members(policy.path("Statement"))) {
          if (!statement.path("Effect").asText().equals("Allow")) {
            statements.add(renamed((ObjectNode) statement, original.arn(), copy.arn()));
          }
        }
      }
    }
    if (statements.isEmpty()) {
      return Optional.empty();
    }
    var policy = NODES.objectNode().put("Version", VERSION);
    policy.putArray("Statement").addAll(withUniqueIds(List.copyOf(statements)));
    var json = policy.toString();
    if (json.getBytes(StandardCharsets.UTF_8).length > PolicyDocument.BYTES_MAX) {
      throw new IOException(
          "the denials of %s do not fit into a policy of %s: choose a shorter name with --as"
              .formatted(originals.getFirst().name(), copy.name()));
    }
    return Optional.of(json);
  }

  /** The two policies may have different statements of one ID. */
  private static List<ObjectNode> withUniqueIds(List<ObjectNode> statements) {
    var seen = new LinkedHashSet<JsonNode>();
    statements.stream()
        .filter(statement -> statement.has("Sid") && !seen.add(statement.get("Sid")))
        .forEach(statement -> statement.remove("Sid"));
    return statements;
  }

  private static ObjectNode renamed(ObjectNode statement, String from, String to) {
    var element = statement.has("NotResource") ? "NotResource" : "Resource";
    var resources = members(statement.path(element)).stream().map(JsonNode::asText).toList();
    if (resources.stream().allMatch(one -> one.equals("*") || CopiedResource.names(one, from))) {
      var changed = statement.putArray(element);
      resources.forEach(
          one -> changed.add(one.equals("*") ? one : to + one.substring(from.length())));
    } else {
      // Early releases stored any pattern. One that cannot be renamed denies the whole bucket.
      statement.remove(element);
      statement.put("Resource", to + "*");
    }
    return statement;
  }

  /** The policy language allows a single value in the place of each list. */
  private static List<JsonNode> members(JsonNode value) {
    if (!value.isArray()) {
      return List.of(value);
    }
    var all = new ArrayList<JsonNode>();
    value.forEach(all::add);
    return all;
  }
}
