package coffer.node.cluster.report;

import coffer.kms.envelope.Hkdf;
import coffer.node.config.SharedSettings;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * A node's {@link SharedSettings} as HMACs under a key from the root key, so that nobody without
 * that key can test a guess of a secret. Only nodes exchange them; the status shows names. Pure.
 *
 * @param keyId tells which digests can be compared while the root key is being rotated
 */
public record SettingDigests(String keyId, Map<String, String> byName) {
  private static final int DIGEST_BYTES = 8;

  public SettingDigests {
    byName = Map.copyOf(byName);
  }

  public static SettingDigests of(Map<String, String> values, byte[] key) {
    var digests = new HashMap<>(values);
    digests.replaceAll((name, value) -> hmac(key, name + "=" + value));
    return new SettingDigests(hmac(key, ""), digests);
  }

  private static String hmac(byte[] key, String text) {
    var code = Hkdf.extract(key, text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(code, 0, DIGEST_BYTES);
  }
}
