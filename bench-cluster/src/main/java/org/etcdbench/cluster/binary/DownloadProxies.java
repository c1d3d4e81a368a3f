package org.etcdbench.cluster.binary;

import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the proxy for a download from the variables that curl reads. Java's own proxy properties
 * take precedence.
 */
final class DownloadProxies extends ProxySelector {
  private final Map<String, String> environment;
  private final Properties properties;

  /**
   * Reads nothing yet, so that a malformed variable only affects commands that download.
   *
   * @param properties the system properties
   */
  DownloadProxies(Map<String, String> environment, Properties properties) {
    this.environment = Map.copyOf(environment);
    this.properties = properties;
  }

  /**
   * The proxy that the environment names for a URL.
   *
   * @throws IllegalArgumentException if the variable is malformed
   */
  Optional<ProxyVariable> forUrl(URI url) {
    if (properties.getProperty(url.getScheme() + ".proxyHost", "").isBlank()
        && !excluded(url.getHost())) {
      // curl ignores HTTP_PROXY, because a CGI request can set it
      return (url.getScheme().equals("https")
              ? firstSet("https_proxy", "HTTPS_PROXY")
              : firstSet("http_proxy"))
          .map(name -> ProxyVariable.parse(name, value(name)));
    }
    return Optional.empty();
  }

  private boolean excluded(String host) {
    String list = firstSet("no_proxy", "NO_PROXY").map(this::value).orElse("");
    return list.equals("*")
        || Stream.of(list.split("[,\\s]+"))
            .filter(entry -> !entry.isEmpty())
            .anyMatch(entry -> withLeadingDot(host).endsWith(withLeadingDot(entry)));
  }

  /** The dot makes {@code example.org} match its subdomains, but not {@code myexample.org}. */
  private static String withLeadingDot(String name) {
    return "." + name.toLowerCase(Locale.ROOT).replaceAll("^[.\\[]|[.\\]]$", "");
  }

  private Optional<String> firstSet(String... names) {
    return Stream.of(names).filter(name -> !value(name).isEmpty()).findFirst();
  }

  private String value(String name) {
    return environment.getOrDefault(name, "").strip();
  }

  @Override
  public List<Proxy> select(URI url) {
    return forUrl(url)
        .map(proxy -> List.of(new Proxy(Proxy.Type.HTTP, proxy.address())))
        .or(() -> Optional.ofNullable(ProxySelector.getDefault()).map(java -> java.select(url)))
        .orElse(List.of(Proxy.NO_PROXY));
  }

  @Override
  public void connectFailed(URI url, SocketAddress address, IOException failure) {
    // the download fails and reports it; there is no other proxy to try
  }

  /** Gives a proxy its credentials when it asks for them, and gives servers none. */
  Authenticator authenticator() {
    return new Authenticator() {
      @Override
      protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY
            ? forUrl(URI.create(getRequestingURL().toString()))
                .flatMap(ProxyVariable::credentials)
                .orElse(null)
            : null;
      }
    };
  }
}
