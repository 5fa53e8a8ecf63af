package coffer.http.s3.form;

import org.apache.pekko.util.ByteString;

/** A piece of a parsed form: its fields, then the file, then its end. */
sealed interface FormEvent {

  /** The fields that precede the file. */
  record Fields(Form form) implements FormEvent {}

  /** A piece of the file. */
  record Data(ByteString bytes) implements FormEvent {}

  /** The end of a complete form. */
  record End() implements FormEvent {}
}
