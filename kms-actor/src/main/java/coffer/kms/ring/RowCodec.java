package coffer.kms.ring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * The encoding of a row: one version byte, currently 1, then the record as JSON in UTF-8. The
 * fields have the names of the record's components; byte arrays are in base64.
 */
public final class RowCodec<T> {
  private static final byte VERSION = 1;
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(16).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private final Class<T> type;

  public RowCodec(Class<T> type) {
    this.type = type;
  }

  Class<T> type() {
    return type;
  }

  public byte[] encode(T record) {
    try {
      var json = JSON.writeValueAsBytes(record);
      var row = new byte[json.length + 1];
      row[0] = VERSION;
      System.arraycopy(json, 0, row, 1, json.length);
      return row;
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(type.getSimpleName() + " cannot be encoded", e);
    }
  }

  /**
   * @throws IllegalStateException for a row of an unknown version
   */
  public T decode(byte[] row) {
    if (row.length < 2 || row[0] != VERSION) {
      throw new IllegalStateException(type.getSimpleName() + " row has an unknown version");
    }
    try {
      return JSON.readValue(row, 1, row.length - 1, type);
    } catch (IOException e) {
      // Without the cause, whose message could quote the row.
      throw new IllegalStateException(type.getSimpleName() + " row cannot be decoded");
    }
  }
}
