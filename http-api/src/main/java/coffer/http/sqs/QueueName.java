package coffer.http.sqs;

import coffer.http.wire.S3Request;
import coffer.store.event.Queue;
import java.util.regex.Pattern;

/** The name of a queue, which need not exist. */
record QueueName(String account, String name) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,80}");
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

  /** Scheme and host are ignored: any node serves a queue, under any of its addresses. */
  private static final Pattern URL = Pattern.compile("(?:https?://[^/]+)?/([^/]+)/([^/]+)/?");

  /** Fails with InvalidAddress or QueueDoesNotExist for what cannot be the URL of a queue. */
  static QueueName ofUrl(String url) {
    var parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new SqsException(
          SqsError.InvalidAddress,
          "The address %s is not valid for this endpoint: a queue's URL ends in /ACCOUNT/NAME."
              .formatted(SqsException.shown(url)));
    }
    return possible(parts.group(1), parts.group(2));
  }

  /** Fails with QueueDoesNotExist if no queue can have this name. */
  static QueueName possible(String account, String name) {
    if (!ACCOUNT.matcher(account).matches() || !NAME.matcher(name).matches()) {
      throw absent();
    }
    return new QueueName(account, name);
  }

  /** The name for a new queue. */
  static QueueName chosen(String account, String name) {
    if (name.endsWith(".fifo")) {
      throw SqsException.invalid("QueueName", name, "S3 does not send events to FIFO queues");
    }
    if (!NAME.matcher(name).matches()) {
      throw SqsException.invalid(
          "QueueName", name, "Must have 1 to 80 letters, digits, hyphens or underscores");
    }
    return new QueueName(account, name);
  }

  static SqsException absent() {
    return new SqsException(SqsError.QueueDoesNotExist, "The specified queue does not exist.");
  }

  String id() {
    return Queue.id(account, name);
  }

  String arn(String region) {
    return Queue.arn(region, account, name);
  }

  /** The URL at the address that the client has used. */
  String url(S3Request request) {
    var host = request.headers().first("host").orElse("localhost");
    return (request.tls() ? "https://" : "http://") + host + "/" + account + "/" + name;
  }
}
