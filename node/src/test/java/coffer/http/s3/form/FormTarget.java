package coffer.http.s3.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.fuzz.FuzzTarget;
import coffer.http.error.S3Exception;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** A form with the boundary {@code B} and its policy, however its data arrives. */
public final class FormTarget implements FuzzTarget {
  private record Parsed(Form form, ByteString file) {}

  @Override
  public boolean accepts(byte[] input) {
    var whole = parsed(List.of(input));
    assertEquals(whole, parsed(FuzzTarget.pieces(input)));
    return whole.filter(parsed -> meetsPolicy(parsed.form())).isPresent();
  }

  private static Optional<Parsed> parsed(List<byte[]> pieces) {
    var parser = new FormParser("B");
    var events = new ArrayList<FormEvent>();
    try {
      pieces.forEach(piece -> events.addAll(parser.accept(ByteString.fromArray(piece))));
      parser.end();
    } catch (S3Exception refused) {
      return Optional.empty();
    }
    var form = ((FormEvent.Fields) events.removeFirst()).form();
    var file = ByteString.createBuilder();
    events.forEach(data -> file.append(((FormEvent.Data) data).bytes()));
    return Optional.of(new Parsed(form, file.result()));
  }

  /** The field holds the policy's JSON as it is, where the fuzzer can change it. */
  private static boolean meetsPolicy(Form form) {
    try {
      form.field("policy")
          .map(json -> PostPolicy.parse(Base64.getEncoder().encodeToString(json.getBytes(UTF_8))))
          .ifPresent(policy -> policy.check(form, "data", Instant.EPOCH));
      return true;
    } catch (S3Exception refused) {
      return false;
    }
  }
}
