package coffer.node.backup.place;

import coffer.node.backup.place.S3Clients.Patience;
import coffer.node.client.S3Access;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.trust.Authorities;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Backups in an S3 bucket, of AWS or of any other store. Long files are uploaded in parts, and read
 * in ranges, each of which is tried several times.
 */
public final class S3Place implements BackupPlace {
  private static final String SCHEME = "s3://";

  private final S3Client client;
  private final String name;
  private final String bucket;

  /** The prefix of all keys; empty, or ends with a slash. */
  private final String prefix;

  /**
   * @param name {@code s3://BUCKET/PREFIX}
   * @param environment credentials, region and endpoint, as the AWS CLI takes them
   * @throws StartException when something is missing or malformed
   */
  public S3Place(String name, Map<String, String> environment) {
    this(name, S3Access.of(environment), Patience.USUAL);
  }

  /**
   * With credentials, region and endpoint from wherever the AWS CLI would find them: this process's
   * variables, a profile, or the role of the container or the machine.
   *
   * @param name {@code s3://BUCKET/PREFIX}
   * @throws StartException when something is missing or malformed
   */
  public S3Place(String name) {
    this(name, S3Access.ofProcess(), Patience.USUAL);
  }

  S3Place(String name, S3Access access, Patience patience) {
    this.name = name;
    var path = name.startsWith(SCHEME) ? name.substring(SCHEME.length()) : "";
    int slash = path.indexOf('/');
    bucket = slash < 0 ? path : path.substring(0, slash);
    if (bucket.isEmpty()) {
      throw new StartException(name + " does not name a bucket: s3://BUCKET/PREFIX");
    }
    var rest = slash < 0 ? "" : path.substring(slash + 1);
    prefix = rest.isEmpty() || rest.endsWith("/") ? rest : rest + "/";
    try {
      client = S3Clients.of(access, patience);
    } catch (SdkException | IllegalArgumentException malformed) {
      throw new StartException("the AWS settings are invalid: " + Reason.of(malformed));
    }
  }

  @Override
  public void write(String file, Content content) throws IOException {
    try {
      new S3Uploads(client, bucket).write(prefix + file, content);
    } catch (SdkException failed) {
      throw unreachable("write " + file, failed);
    }
  }

  @Override
  public InputStream read(String file) throws IOException {
    return new Ranges(file, range(file, 0));
  }

  /**
   * A range of an object.
   *
   * @param length of the whole object
   */
  private record Range(byte[] bytes, long length) {}

  private Range range(String file, long offset) throws IOException {
    var range = "bytes=" + offset + "-" + (offset + S3Uploads.PART_BYTES - 1);
    try {
      return client.getObject(
          get -> get.bucket(bucket).key(prefix + file).range(range), S3Place::received);
    } catch (S3Exception refused) {
      if (refused.statusCode() == 416) {
        return new Range(new byte[0], 0);
      }
      if (refused.statusCode() == 404 && !(refused instanceof NoSuchBucketException)) {
        throw new FileNotFoundException(file + " is missing in " + name);
      }
      throw unreachable("read " + file, refused);
    } catch (SdkException failed) {
      throw unreachable("read " + file, failed);
    }
  }

  /** Runs within an attempt, so that a body that stalls or breaks off is asked for again. */
  private static Range received(GetObjectResponse answer, InputStream body) {
    try {
      var bytes = body.readAllBytes();
      var range = answer.contentRange();
      return new Range(
          bytes,
          range == null ? bytes.length : Long.parseLong(range.substring(range.indexOf('/') + 1)));
    } catch (IOException broken) {
      throw RetryableException.create("the response was cut off", broken);
    }
  }

  /** A file, read range by range. */
  private final class Ranges extends InputStream {
    private final String file;
    private final long length;
    private ByteArrayInputStream range;
    private long next;

    private Ranges(String file, Range first) {
      this.file = file;
      length = first.length;
      range = new ByteArrayInputStream(first.bytes);
      next = first.bytes.length;
    }

    @Override
    public int read() throws IOException {
      return current().read();
    }

    @Override
    public int read(byte[] into, int offset, int count) throws IOException {
      return current().read(into, offset, count);
    }

    private InputStream current() throws IOException {
      if (range.available() == 0 && next < length) {
        range = new ByteArrayInputStream(range(file, next).bytes);
        next += range.available();
      }
      return range;
    }
  }

  @Override
  public SortedMap<String, Long> list(String folder) throws IOException {
    var found = new TreeMap<String, Long>();
    forEach(folder, found::put);
    return found;
  }

  @Override
  public void forEach(String folder, Visitor visitor) throws IOException {
    try {
      var pages =
          client.listObjectsV2Paginator(
              list ->
                  list.bucket(bucket)
                      .prefix(prefix + folder + "/")
                      .delimiter("/")
                      .encodingType(EncodingType.URL));
      for (var object : pages.contents()) {
        var file = object.key().substring(prefix.length());
        // Not the object by which consoles stand in for a folder.
        if (!file.equals(folder + "/")) {
          visitor.file(file, object.size());
        }
      }
    } catch (SdkException failed) {
      throw unreachable("list " + folder, failed);
    }
  }

  @Override
  public void delete(String file) throws IOException {
    try {
      client.deleteObject(delete -> delete.bucket(bucket).key(prefix + file));
    } catch (SdkException failed) {
      throw unreachable("delete " + file, failed);
    }
  }

  private IOException unreachable(String action, SdkException failed) {
    return new UnreachablePlaceException(
        "cannot " + action + " in " + name + ": " + reason(failed), failed);
  }

  private static String reason(SdkException failed) {
    if (failed instanceof AwsServiceException refused && refused.awsErrorDetails() != null) {
      var details = refused.awsErrorDetails();
      return "the store returned %d %s %s"
          .formatted(
              refused.statusCode(),
              Objects.toString(details.errorCode(), ""),
              Objects.toString(details.errorMessage(), ""));
    }
    Throwable cause = failed;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (Authorities.isRefusal(failed)) {
      return "its certificate is not trusted: %s. Set AWS_CA_BUNDLE to a PEM file with its certificate authority"
          .formatted(Reason.of(cause));
    }
    return Reason.of(cause);
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
