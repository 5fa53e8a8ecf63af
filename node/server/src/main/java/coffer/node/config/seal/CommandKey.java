package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A key that only a pair of the operator's commands can use, such as {@code clevis encrypt} and
 * {@code clevis decrypt}. Each reads its standard input and writes its standard output.
 */
@NullMarked
public final class CommandKey implements WrappingKey {
  private static final int KEY_BYTES = 32;

  private final SealProgram seal;
  private final SealProgram unseal;
  private final RefusedPins refusedPins;
  private volatile boolean provedRandom;

  /**
   * The settings of a pair of commands.
   *
   * @param seal a program and its arguments
   * @param timeout for each run
   * @param environment that of the node
   */
  public record Settings(
      List<String> seal, List<String> unseal, Duration timeout, Map<String, String> environment) {
    @Override
    public String toString() {
      return "Settings[" + seal.getFirst() + "]";
    }
  }

  public CommandKey(Settings settings, RefusedPins refusedPins) {
    seal = new SealProgram("seal", settings.seal, settings.timeout, settings.environment);
    unseal = new SealProgram("unseal", settings.unseal, settings.timeout, settings.environment);
    this.refusedPins = refusedPins;
  }

  @Override
  public Kind kind() {
    return Kind.COMMAND;
  }

  @Override
  public String name() {
    return "the command " + seal.words().getFirst();
  }

  /**
   * Returns the first of two results, if it makes two: the caller unwraps it, and so also notices a
   * command that can hold only one key at a time.
   */
  @Override
  public byte[] wrap(byte[] key) {
    var wrapped = run(seal, key);
    if (wrapped.length == 0) {
      throw new RootKeyException(seal.name() + " writes nothing to its standard output");
    }
    if (shows(wrapped, key)) {
      throw new RootKeyException(seal.name() + " does not encrypt: its output contains its input");
    }
    if (!provedRandom && Arrays.equals(wrapped, run(seal, key))) {
      throw new RootKeyException(
          seal.name()
              + " does not seem to encrypt: it gives the same output for the same input, as a mere"
              + " encoding does");
    }
    provedRandom = true;
    return wrapped;
  }

  /** Whether the output has the key as it is, in hex, or in base64 at any offset. */
  static boolean shows(byte[] output, byte[] key) {
    var raw = new String(output, StandardCharsets.ISO_8859_1);
    var text = raw.replaceAll("[\\s:]", "").replace('-', '+').replace('_', '/');
    boolean shown =
        raw.contains(new String(key, StandardCharsets.ISO_8859_1))
            || text.toLowerCase(Locale.ROOT).contains(HexFormat.of().formatHex(key));
    for (int from = 0; from < 3; from++) {
      var groups = Arrays.copyOfRange(key, from, from + (key.length - from) / 3 * 3);
      shown |= text.contains(Base64.getEncoder().encodeToString(groups));
    }
    return shown;
  }

  @Override
  public byte[] unwrap(byte[] wrapped) {
    var key = run(unseal, wrapped);
    if (key.length != KEY_BYTES) {
      throw new RootKeyException(
          "%s writes %d bytes, and not the %d that were sealed"
              .formatted(unseal.name(), key.length, KEY_BYTES));
    }
    return key;
  }

  @Override
  public Age ageOf(byte[] wrapped) {
    return Age.UNKNOWN;
  }

  /** Coffer never sees a command's PIN, so its refusal holds for the pair of command lines. */
  private byte[] run(SealProgram program, byte[] input) {
    var pair = seal.words() + "" + unseal.words();
    var refusal = name() + " reports a refused PIN";
    refusedPins.requireUntried(pair, "", refusal);
    var result = program.run(input);
    return switch (result.status()) {
      case 0 -> result.output();
      case RefusedPinException.EXIT_STATUS ->
          throw refusedPins.add(pair, "", refusal + result.complaint());
      default ->
          throw new UnreachableKeyException(
              program.name() + " exits with " + result.status() + result.complaint(), null);
    };
  }
}
