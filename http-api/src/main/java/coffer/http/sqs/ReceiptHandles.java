package coffer.http.sqs;

import coffer.store.event.Queue;
import coffer.store.event.queue.Messages.Receipt;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The receipt handles of a queue, in hex: sequence and delivery in 8 bytes each, and 16 bytes of
 * their HMAC under the queue's nonce. Any node can read one, also after a restart, and nobody can
 * make one for a message that was never received.
 */
record ReceiptHandles(Queue queue) {
  private static final String HMAC = "HmacSHA256";
  private static final int TAG_BYTES = 16;
  private static final Pattern HANDLE = Pattern.compile("[0-9a-f]{64}");

  String write(Receipt receipt) {
    return HexFormat.of().formatHex(bytes(receipt));
  }

  /** Fails with ReceiptHandleIsInvalid. */
  Receipt read(String handle) {
    if (HANDLE.matcher(handle).matches()) {
      var bytes = HexFormat.of().parseHex(handle);
      var fields = ByteBuffer.wrap(bytes);
      var receipt = new Receipt(fields.getLong(), fields.getLong());
      if (MessageDigest.isEqual(bytes, bytes(receipt))) {
        return receipt;
      }
    }
    throw new SqsException(
        SqsError.ReceiptHandleIsInvalid,
        "The input receipt handle \"%s\" is not a valid receipt handle of this queue."
            .formatted(SqsException.shown(handle)));
  }

  private byte[] bytes(Receipt receipt) {
    var handle = ByteBuffer.allocate(2 * Long.BYTES + TAG_BYTES);
    handle.putLong(receipt.sequence()).putLong(receipt.delivery());
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(queue.nonce().getBytes(StandardCharsets.UTF_8), HMAC));
      return handle.put(mac.doFinal(handle.array()), 0, TAG_BYTES).array();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every JVM has " + HMAC, impossible);
    }
  }
}
