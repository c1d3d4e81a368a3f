package org.etcdbench.cli.options;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.UsageException;

/**
 * Hosts whose names have a {@code _}, as containers' do: no URL of Java's has such a host, so its
 * address takes its place.
 */
final class NamedHosts {
  private static final Pattern AUTHORITY =
      Pattern.compile("(?<host>[A-Za-z0-9_.-]+):(?<port>\\d+)");

  private NamedHosts() {}

  /**
   * A URL with a host; over TLS, the member's certificate must name its address.
   *
   * @throws UsageException if the host's name has no address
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
