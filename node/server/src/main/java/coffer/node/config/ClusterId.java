package coffer.node.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The id of a cluster: 32 hex digits that never change. It ends in a mark and two CRC32Cs, each of
 * the digits before it. They tell every node, including those that join later or are restored, how
 * the cluster's first blobs were placed. Nodes of 0.5.0 also take their defaults from them.
 */
final class ClusterId {
  private static final int RANDOM_BYTES = 5;
  private static final String MARK = "c0ff04";
  private static final int CHECKSUMS_AT = 16;
  private static final int CHECKSUM_DIGITS = 8;
  private static final Pattern FORM = Pattern.compile("[0-9a-f]{32}");
  private static final String EXPECTED = "the 32 hex digits that coffer status shows as cluster";

  private ClusterId() {}

  static String generate() {
    var bytes = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(bytes);
    var marked = HexFormat.of().formatHex(bytes) + MARK;
    var strict = marked + checksum(marked);
    return strict + checksum(strict);
  }

  /**
   * The id that the command line gives, else the configuration, else the {@link ClusterIdFile}. The
   * node that is asked judges the one for {@code --join}.
   *
   * @throws StartException if it cannot be an id
   */
  static Optional<String> given(NodeOptions options, SettingsFile file, Path data) {
    var configured = file.find("cluster-id").map(ClusterId::of);
    var option = options.clusterId().map(ClusterId::normalized);
    if (option.isPresent() && options.join().isEmpty() && !FORM.matcher(option.get()).matches()) {
      throw new StartException("--cluster-id needs " + EXPECTED);
    }
    var remembered = options.clusterIdFile().flatMap(kept -> kept.read(data));
    return option.or(() -> configured).or(() -> remembered);
  }

  private static String of(Setting setting) {
    return parse(setting.text()).orElseThrow(() -> setting.invalid(EXPECTED));
  }

  /** Empty if the text is no id. */
  static Optional<String> parse(String written) {
    return Optional.of(normalized(written)).filter(FORM.asMatchPredicate());
  }

  private static String normalized(String written) {
    return written.strip().toLowerCase(Locale.ROOT);
  }

  /**
   * Whether the cluster has had layouts from its creation. The blobs of an older one lie where
   * their hash has put them, until the operator has them moved.
   */
  static boolean isCodedFromBirth(String id) {
    return hasChecksumAt(id, CHECKSUMS_AT) && hasChecksumAt(id, CHECKSUMS_AT + CHECKSUM_DIGITS);
  }

  private static boolean hasChecksumAt(String id, int at) {
    return id.length() > at && id.startsWith(checksum(id.substring(0, at)), at);
  }

  private static String checksum(String random) {
    var crc = new CRC32C();
    crc.update(random.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
