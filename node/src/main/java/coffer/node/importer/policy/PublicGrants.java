package coffer.node.importer.policy;

import coffer.policy.PolicyDocument;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The statements of a valid bucket policy that open its bucket to everyone. */
public final class PublicGrants {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String STATEMENT = "Statement";

  private PublicGrants() {}

  public static boolean areIn(byte[] policy) {
    return PolicyDocument.parse(new String(policy, StandardCharsets.UTF_8)).isPublic();
  }

  /** The policy with only its denials and its other grants; empty if it has none. */
  public static Optional<byte[]> removedFrom(byte[] policy) {
    try {
      var document = (ObjectNode) JSON.readTree(policy);
      var all = document.path(STATEMENT);
      var rest = JSON.createArrayNode();
      for (var statement : all.isArray() ? all : List.of(all)) {
        if (!areIn(JSON.writeValueAsBytes(document.set(STATEMENT, statement)))) {
          rest.add(statement);
        }
      }
      return rest.isEmpty()
          ? Optional.empty()
          : Optional.of(JSON.writeValueAsBytes(document.set(STATEMENT, rest)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
