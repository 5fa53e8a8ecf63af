package coffer.store.event;

import java.util.HexFormat;

/**
 * An event in an outbox.
 *
 * @param sequence positive, unique in the store, and rising in the order of the changes within its
 *     {@link Sequences range}
 */
public record Entry(long sequence, Event event) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The sequence in 16 hex digits, so that text and numbers compare alike. */
  public String sequencer() {
    return HEX.toHexDigits(sequence);
  }
}
