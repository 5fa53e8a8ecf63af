package coffer.lab.gateway;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The reader of a request on its way to a node, which tells the {@link Change} that it makes. */
final class ChangeReader implements Consumer<ByteBuffer> {
  /** Enough for 10,000 parts with their checksums, and for 1,000 long keys. */
  private static final int XML_BYTES_MAX = 4 << 20;

  private static final int FORM_BYTES_MAX = 64 << 10;
  private static final Pattern FORM_KEY =
      Pattern.compile("(?is); name=\"?key\"?\r\n(?:[^\r]+\r\n){0,9}\r\n(.*?)\r\n--");
  private static final Pattern FORM_FILE = Pattern.compile("; filename=\"([^\"/\\\\]*)\"");

  private final MessageHead request;
  private final S3Call call;
  private final CRC32C crc = new CRC32C();
  private final Document document;

  /** The chunks that AWS SDKs put an object in, for signatures and trailing checksums. */
  private final Optional<Framing> awsChunks;

  private long size;
  private boolean malformed;

  ChangeReader(MessageHead request, S3Call call) {
    this.request = request;
    this.call = call;
    this.awsChunks =
        request.header("x-amz-content-sha256", "").startsWith("STREAMING-")
            ? Optional.of(new Framing.Chunked())
            : Optional.empty();
    this.document =
        new Document(
            switch (call.operation()) {
              case "CompleteMultipartUpload", "DeleteObjects" -> XML_BYTES_MAX;
              case "PostObject" -> FORM_BYTES_MAX;
              default -> 0;
            });
  }

  /** Takes the next bytes of the body. */
  @Override
  public synchronized void accept(ByteBuffer bytes) {
    try {
      if (awsChunks.isEmpty()) {
        add(bytes);
      } else if (!malformed) {
        awsChunks.get().take(bytes, this::add);
      }
    } catch (ProtocolException refusedByTheNodeToo) {
      malformed = true;
    }
  }

  private void add(ByteBuffer bytes) {
    size += bytes.remaining();
    document.accept(bytes.duplicate());
    crc.update(bytes);
  }

  /**
   * @param acknowledged whether S3 has answered with a success
   */
  synchronized Change change(boolean acknowledged) {
    var length = awsChunks.isPresent() ? "x-amz-decoded-content-length" : "content-length";
    boolean whole = !malformed && request.header(length).map(this::isSize).orElse(true);
    if (!whole && !acknowledged) {
      return Change.NONE;
    }
    var content = Optional.of(new Content(size, (int) crc.getValue())).filter(any -> whole);
    Optional<? extends Change> told =
        switch (call.operation()) {
          case "GetObject" -> read();
          case "PutObject" -> content.flatMap(this::put);
          case "PostObject" -> posted();
          case "CopyObject" -> request.header("x-amz-copy-source").flatMap(ChangeReader::copied);
          case "RenameObject" ->
              request.header("x-amz-rename-source").map(key -> new Change.Renamed(path(key)));
          case "UploadPart" -> Optional.of(part(content));
          case "UploadPartCopy" -> Optional.of(part(Optional.empty()));
          case "CompleteMultipartUpload" -> document.elements("PartNumber").map(this::completed);
          case "DeleteObjects" -> document.elements("Key").map(Change.Deleted::new);
          default -> Optional.empty();
        };
    return told.isPresent() ? told.get() : Change.of(call);
  }

  private boolean isSize(String length) {
    return length.equals(Long.toString(size));
  }

  /** Unsigned reads may be those of a website, whose paths are no keys. */
  private Optional<Change> read() {
    boolean signed =
        request.header("authorization").isPresent()
            || !request.parameter("X-Amz-Signature").isEmpty();
    return signed && request.parameter("versionId").isEmpty()
        ? Optional.of(new Change.Read())
        : Optional.empty();
  }

  private Optional<Change> put(Content content) {
    var offset = request.header("x-amz-write-offset-bytes", "0");
    if (offset.equals("0")) {
      return Optional.of(new Change.Stored(call.key(), Optional.of(content)));
    }
    return offset.matches("\\d{1,18}")
        ? Optional.of(new Change.Appended(Long.parseLong(offset), content))
        : Optional.empty();
  }

  private Optional<Change> posted() {
    var form = document.text();
    var key = FORM_KEY.matcher(form);
    var file = FORM_FILE.matcher(form);
    if (!key.find()) {
      return Optional.empty();
    }
    var name = file.find() ? key.group(1).replace("${filename}", file.group(1)) : key.group(1);
    return name.contains("${filename}")
        ? Optional.empty()
        : Optional.of(new Change.Stored(name, Optional.empty()));
  }

  /** What an older version holds is not known. A plus sign is a space in this header. */
  private static Optional<Change> copied(String source) {
    var path = path(source.replace('+', ' '));
    int slash = path.indexOf('/');
    return slash < 0 || source.contains("?")
        ? Optional.empty()
        : Optional.of(new Change.Copied(path.substring(0, slash), path.substring(slash + 1)));
  }

  private static String path(String header) {
    return S3Call.decoded(header.startsWith("/") ? header.substring(1) : header);
  }

  private Change part(Optional<Content> content) {
    return new Change.PartStored(
        request.parameter("uploadId"), request.parameter("partNumber"), content);
  }

  private Change completed(List<String> numbers) {
    return new Change.Completed(request.parameter("uploadId"), numbers);
  }
}
