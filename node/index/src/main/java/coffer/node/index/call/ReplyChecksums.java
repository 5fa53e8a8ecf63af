package coffer.node.index.call;

import coffer.node.index.row.NamedChecksums;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The encoding of checksums in calls and replies. Release 0.5.0 sends the algorithms that were
 * added after the first release in a coded form, and groups store its recent replies, so both forms
 * are read.
 */
final class ReplyChecksums {
  private ReplyChecksums() {}

  /** A checksum as it is sent. */
  record SentChecksum(ChecksumAlgorithm algorithm, Checksum.Type type, String value) {}

  /**
   * An upload as it is sent.
   *
   * @param laterAlgorithm in place of {@code checksumAlgorithm}, from release 0.5.0
   */
  record SentUpload(
      String key,
      String uploadId,
      Instant initiated,
      Map<String, String> headers,
      ObjectEncryption encryption,
      Objects.EtagRule etagRule,
      Optional<ChecksumAlgorithm> checksumAlgorithm,
      Optional<Checksum.Type> checksumType,
      String initiator,
      Optional<String> laterAlgorithm) {

    static SentUpload of(Uploads.Upload upload) {
      return new SentUpload(
          upload.key(),
          upload.uploadId(),
          upload.initiated(),
          upload.headers(),
          upload.encryption(),
          upload.etagRule(),
          upload.checksumAlgorithm(),
          upload.checksumType(),
          upload.initiator(),
          Optional.empty());
    }

    Uploads.Upload upload() {
      return new Uploads.Upload(
          key,
          uploadId,
          initiated,
          headers,
          encryption,
          etagRule,
          laterAlgorithm.flatMap(ChecksumAlgorithm::ofName).or(() -> checksumAlgorithm),
          checksumType,
          initiator);
    }
  }

  private interface Decoding<T> {
    T read(DeserializationContext context, JsonParser from) throws IOException;
  }

  static void register(SimpleModule module) {
    add(
        module,
        Checksum.class,
        checksum -> new SentChecksum(checksum.algorithm(), checksum.type(), checksum.value()),
        (context, from) -> {
          var sent = context.readValue(from, SentChecksum.class);
          return NamedChecksums.named(new Checksum(sent.algorithm, sent.type, sent.value));
        });
    add(
        module,
        Uploads.Upload.class,
        SentUpload::of,
        (context, from) -> context.readValue(from, SentUpload.class).upload());
  }

  private static <T> void add(
      SimpleModule module, Class<T> type, Function<T, Object> encoding, Decoding<T> decoding) {
    module.addSerializer(
        type,
        new JsonSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator to, SerializerProvider provider)
              throws IOException {

            provider.defaultSerializeValue(encoding.apply(value), to);
          }
        });
    module.addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser from, DeserializationContext context) throws IOException {
            return decoding.read(context, from);
          }
        });
  }
}
