package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * nginx or HAProxy on loopback, configured by the text of {@code docs/operate/proxies.md}. Only
 * ports and paths are replaced.
 */
record ManualProxy(Process process, URI http, URI https) implements AutoCloseable {
  private static final Path PAGE = Path.of("..", "docs", "operate", "proxies.md");

  /** What Debian's nginx.conf would be: the frame around the files of conf.d. */
  private static final String NGINX_FRAME =
      """
      daemon off; master_process off; pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .;
        scgi_temp_path .;
        include site.conf;
      }
      """;

  /**
   * @param folder has {@code fullchain.pem} and {@code privkey.pem}
   */
  static ManualProxy start(String program, Path folder, int node) throws IOException {
    int http = FreePorts.one();
    int https = FreePorts.one();
    var text = replaced(fromManual(program), Map.of("127.0.0.1:9000", "127.0.0.1:" + node));
    var builder =
        program.equals("nginx")
            ? nginx(text, folder, http, https)
            : haproxy(text, folder, http, https);
    var log = folder.resolve(program + ".log");
    var process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    HealthPages.await(() -> !process.isAlive() || listens(https), done -> done);
    assertTrue(process.isAlive(), Files.readString(log));
    return new ManualProxy(
        process, URI.create("http://127.0.0.1:" + http), URI.create("https://127.0.0.1:" + https));
  }

  private static ProcessBuilder nginx(String text, Path folder, int http, int https)
      throws IOException {
    var here =
        Map.of(
            "listen 80", "listen 127.0.0.1:" + http,
            "listen 443", "listen 127.0.0.1:" + https,
            "/etc/letsencrypt/live/s3.example.org", folder.toString());
    Files.writeString(folder.resolve("site.conf"), replaced(text, here));
    Files.writeString(folder.resolve("nginx.conf"), NGINX_FRAME);
    return new ProcessBuilder(
        installed("nginx"), "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf");
  }

  private static ProcessBuilder haproxy(String text, Path folder, int http, int https)
      throws IOException {
    Files.writeString(
        folder.resolve("s3.example.org.pem"),
        Files.readString(folder.resolve("fullchain.pem"))
            + Files.readString(folder.resolve("privkey.pem")));
    var here =
        Map.of(
            "bind :80", "bind 127.0.0.1:" + http,
            "bind :443", "bind 127.0.0.1:" + https,
            "/etc/haproxy", folder.toString());
    var file = Files.writeString(folder.resolve("haproxy.cfg"), replaced(text, here));
    return new ProcessBuilder(installed("haproxy"), "-db", "-f", file.toString());
  }

  /** The first example in that language. */
  private static String fromManual(String language) throws IOException {
    var example = Pattern.compile("(?s)```" + language + "\n(.*?)```");
    return example.matcher(Files.readString(PAGE)).results().findFirst().orElseThrow().group(1);
  }

  private static String replaced(String text, Map<String, String> replacements) {
    var result = text;
    for (var one : replacements.entrySet()) {
      assertTrue(result.contains(one.getKey()), "the manual lacks " + one.getKey());
      result = result.replace(one.getKey(), one.getValue());
    }
    return result;
  }

  /** Debian's folder for it is on the path of root only. */
  private static String installed(String program) {
    var debian = Path.of("/usr/sbin", program);
    return Files.isExecutable(debian) ? debian.toString() : program;
  }

  private static boolean listens(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
