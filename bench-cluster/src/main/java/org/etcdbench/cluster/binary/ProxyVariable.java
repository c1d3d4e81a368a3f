package org.etcdbench.cluster.binary;

import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A variable such as {@code https_proxy}. Its value may hold a password, so no message quotes it.
 *
 * @param address unresolved
 */
record ProxyVariable(
    String name, InetSocketAddress address, Optional<PasswordAuthentication> credentials) {

  /** curl's default. */
  private static final int DEFAULT_PORT = 1080;

  private static final Pattern VALUE =
      Pattern.compile(
          "(?:(?<scheme>\\w+)://)?(?:(?<user>[^:]*)(?::(?<password>.*))?@)?"
              + "(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/?");

  /**
   * Parses a value.
   *
   * @throws IllegalArgumentException if it is malformed, or does not name an HTTP proxy
   */
  static ProxyVariable parse(String name, String value) {
    Matcher parts = VALUE.matcher(value);
    if (!parts.matches() || !part(parts, "scheme").orElse("http").equalsIgnoreCase("http")) {
      throw malformed(name);
    }
    try {
      int port = part(parts, "port").map(Integer::parseInt).orElse(DEFAULT_PORT);
      char[] password = decoded(part(parts, "password").orElse("")).toCharArray();
      return new ProxyVariable(
          name,
          InetSocketAddress.createUnresolved(parts.group("host"), port),
          part(parts, "user").map(user -> new PasswordAuthentication(decoded(user), password)));
    } catch (IllegalArgumentException e) {
      // without the cause, whose message may quote the password
      throw malformed(name);
    }
  }

  /** Hides the passwords of all proxy variables in the output of another program, such as apt. */
  static String withoutPasswords(String text, Map<String, String> environment) {
    String safe = text;
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      Matcher parts = VALUE.matcher(variable.getValue().strip());
      if (variable.getKey().toLowerCase(Locale.ROOT).endsWith("_proxy") && parts.matches()) {
        String password = part(parts, "password").orElse("");
        safe = password.isEmpty() ? safe : safe.replace(password, "***");
      }
    }
    return safe;
  }

  private static Optional<String> part(Matcher parts, String name) {
    return Optional.ofNullable(parts.group(name));
  }

  /** A plus sign stands for a space only in form data. */
  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private static IllegalArgumentException malformed(String name) {
    return new IllegalArgumentException(
        name
            + " must have the form http://[USER:PASSWORD@]HOST[:PORT], with special characters"
            + " percent-encoded; HTTPS and SOCKS proxies are not supported");
  }

  @Override
  public String toString() {
    return "the proxy " + address.getHostString() + ":" + address.getPort() + " (" + name + ")";
  }
}
