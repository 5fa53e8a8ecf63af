package coffer.http.event.targets;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.policy.Loopback;
import java.net.URI;
import java.net.URISyntaxException;

/** The URLs that targets may have. No message quotes one, since it may hold a password. */
final class Endpoints {
  private static final int PORT_MAX = 65_535;

  private Endpoints() {}

  /**
   * @throws IamException InvalidInput
   */
  static URI parse(String text, boolean allowHttp) {
    URI url;
    try {
      url = new URI(text);
    } catch (URISyntaxException malformed) {
      throw invalid("is malformed");
    }
    boolean plain = "http".equals(url.getScheme());
    if (!plain && !"https".equals(url.getScheme())) {
      throw invalid("must begin with https:// or http://");
    }
    if (url.getHost() == null || url.getPort() == 0 || url.getPort() > PORT_MAX) {
      throw invalid("has no valid host and port");
    }
    if (url.getRawUserInfo() != null || url.getRawFragment() != null) {
      throw invalid("must have no user, password or fragment");
    }
    if (!allowHttp && Loopback.isLeftInTheClear(url)) {
      throw invalid("is not encrypted: use https, or allow plain HTTP with --allow-http");
    }
    return url;
  }

  /** Scheme, host and port. */
  static URI origin(URI url) {
    return URI.create(url.getScheme() + "://" + url.getRawAuthority());
  }

  private static IamException invalid(String why) {
    return new IamException(Code.InvalidInput, "The URL " + why + ".");
  }
}
