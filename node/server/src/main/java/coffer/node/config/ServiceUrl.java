package coffer.node.config;

import coffer.policy.Loopback;
import java.net.URI;
import org.jspecify.annotations.NullMarked;

/** The rule for the URL of an identity provider or a key service, which is that for targets. */
@NullMarked
final class ServiceUrl {
  static final String ALLOW_HTTP = "allow-http";

  private ServiceUrl() {}

  /**
   * @param setting the one of the section that has the URL
   * @throws StartException if it has no TLS beyond loopback, and the section does not allow that
   */
  static URI requireEncrypted(URI url, Setting setting, Section section) {
    boolean allowed = section.find(ALLOW_HTTP).map(Setting::flag).orElse(false);
    if (!allowed && Loopback.isLeftInTheClear(url)) {
      throw new StartException(
          "%s: %s is not encrypted: use https, or allow plain HTTP with %s = true beside it"
              .formatted(setting.place(), setting.name(), ALLOW_HTTP));
    }
    return url;
  }
}
