package coffer.bench.tenant;

import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Target;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;

/** A new account with one bucket, both of which are deleted when it is closed. */
record Tenant(Target operator, Target own, SSLSocketFactory tls) implements AutoCloseable {
  static final List<String> KEYS = List.of("small", "large", "written");

  static Tenant create(Target operator, SSLSocketFactory tls) throws IOException {
    var name = "bench-tenant-" + Long.toHexString(System.nanoTime());
    String answer;
    try (var client = new Client(operator, 0, tls)) {
      answer = client.iam("Action=CreateAccount&AccountName=" + name);
    }
    var keys =
        Credentials.of(
            Client.find(answer, "AccessKeyId").orElseThrow(),
            Client.find(answer, "SecretAccessKey").orElseThrow(),
            "");
    var own =
        new Target(
            name,
            operator.endpoints(),
            name,
            operator.region(),
            keys,
            operator.encryption(),
            false);
    try (var client = new Client(own, 0, tls)) {
      client.createBucket();
    }
    return new Tenant(operator, own, tls);
  }

  Client client(int number) {
    return new Client(own, number, tls);
  }

  /** Each is a number or {@code none}. */
  void limit(Object requests, Object bytes) throws IOException {
    manage("UpdateAccountLimit&RequestsPerSecond=" + requests + "&BytesPerSecond=" + bytes);
  }

  private void manage(String action) throws IOException {
    try (var client = new Client(operator, 0, tls)) {
      client.iam("Action=" + action + "&AccountId=" + own.name());
    }
  }

  @Override
  public void close() throws IOException {
    limit("none", "none");
    try (var client = client(0)) {
      for (var key : KEYS) {
        client.delete(key);
      }
      client.request("DELETE", "", "", "");
    }
    manage("SuspendAccount");
    manage("DeleteAccount");
  }
}
