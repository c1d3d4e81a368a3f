package org.etcdbench.cli.options;

import java.net.URI;
import java.util.Arrays;
import org.etcdbench.cli.console.UsageException;

/** Reads client URLs from the command line. */
public final class ClientUrls {

  private ClientUrls() {}

  /** Parses a client URL. The default scheme is https if {@code secured}, otherwise http. */
  public static URI parse(String text, boolean secured) {
    return parse("--endpoints", text, secured);
  }

  /**
   * Parses a client URL from any source.
   *
   * @param source the option or variable to name in error messages
   */
  public static URI parse(String source, String text, boolean secured) {
    String plain = text.strip();
    String full = plain.contains("://") ? plain : (secured ? "https://" : "http://") + plain;
    try {
      URI url = NamedHosts.reachable(URI.create(full));
      if (Arrays.asList("http", "https").contains(url.getScheme())
          && url.getHost() != null
          && url.getPort() > 0
          && url.getUserInfo() == null
          && url.getQuery() == null
          && url.getFragment() == null
          && Arrays.asList("", "/").contains(url.getPath())) {
        return URI.create(url.getScheme() + "://" + url.getAuthority());
      }
    } catch (IllegalArgumentException e) {
      throw wrong(source, text);
    }
    throw wrong(source, text);
  }

  private static UsageException wrong(String source, String text) {
    return new UsageException(
        source
            + " must be URLs of the form http://host:port or https://host:port, got: '"
            + text
            + "'");
  }
}
