package coffer.node.client;

import coffer.node.config.StartException;
import coffer.store.StoreException;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * A successful answer, read to its end.
 *
 * @param headers by their names in lower case
 */
public record Answer(int status, Map<String, String> headers, byte[] body) {
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /**
   * @throws StartException if the body is not that document
   */
  public XmlElement xml(String root) {
    try {
      return XmlElement.parse(body, root);
    } catch (StoreException other) {
      throw new StartException(
          "the server's answer is no " + root + ": is this the port of its S3 API?");
    }
  }
}
