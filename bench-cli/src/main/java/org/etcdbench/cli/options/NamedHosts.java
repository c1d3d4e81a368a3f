package org.etcdbench.cli.options;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.UsageException;

/**
 * Resolves host names that contain {@code _}, as container names often do, because {@link URI} does
 * not support them.
 */
final class NamedHosts {
  private static final Pattern AUTHORITY =
      Pattern.compile("(?<host>[A-Za-z0-9_.-]+):(?<port>\\d+)");

  private NamedHosts() {}

  /**
   * Replaces a host name that contains {@code _} with its IP address. With TLS, the member's
   * certificate must list that address.
   *
   * @throws UsageException if the name cannot be resolved
   */
  static URI reachable(URI url) {
    Matcher named = AUTHORITY.matcher(url.getAuthority() == null ? "" : url.getAuthority());
    if (url.getHost() != null || !named.matches() || named.group("host").indexOf('_') < 0) {
      return url;
    }
    String host = named.group("host");
    try {
      String address = InetAddress.getByName(host).getHostAddress();
      String literal =
          address.indexOf(':') < 0 ? address : "[" + address.replaceFirst("%.*", "") + "]";
      return URI.create(
          url.getScheme() + "://" + literal + ":" + named.group("port") + url.getPath());
    } catch (UnknownHostException e) {
      throw new UsageException("--endpoints: cannot resolve host '" + host + "'");
    }
  }
}
