package org.etcdbench.cluster.ssh;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host as a list or an inventory describes it.
 *
 * @param line where it first appears
 * @param destination {@code [user@]host[:port]}, or an inventory's alias
 * @param settings by their keys in lower case
 */
record HostEntry(HostLine line, String destination, Map<String, String> settings) {
  /** Kubespray calls the address {@code ip}. */
  private static final List<String> ADDRESS = List.of("address", "ip");

  private static final List<String> DIRECTORY = List.of("dir", "data-dir", "data_dir");
  private static final List<String> ZONE = List.of("zone");
  private static final List<String> HOST = List.of("ansible_host", "ansible_ssh_host");
  private static final List<String> USER = List.of("ansible_user", "ansible_ssh_user");
  private static final List<String> PORT = List.of("ansible_port", "ansible_ssh_port");
  private static final List<String> KEY =
      List.of("ansible_ssh_private_key_file", "ansible_private_key_file");

  private static final Pattern DESTINATION =
      Pattern.compile(
          "(?:ssh://)?(?:(?<user>.*)@)?(?:\\[(?<ipv6>[^\\]]*)\\]|(?<host>[^:]*))(?::(?<port>[^:/]*))?");

  /** Whether a list without Ansible's syntax may use this key. */
  static boolean isOwnKey(String key) {
    return Stream.of(ADDRESS, DIRECTORY, ZONE).anyMatch(keys -> keys.contains(key));
  }

  /** Whether this key has any effect. */
  static boolean isRead(String key) {
    return isOwnKey(key) || Stream.of(HOST, USER, PORT, KEY).anyMatch(keys -> keys.contains(key));
  }

  SshHost host() {
    try {
      Matcher parts = DESTINATION.matcher(destination);
      if (parts.matches()) {
        return host(
            parts.group("user"),
            Objects.requireNonNullElse(parts.group("ipv6"), parts.group("host")),
            parts.group("port"));
      }
      if (destination.contains("://")) {
        throw new IllegalArgumentException(
            "expected [user@]host[:port], not a URL, got: " + HostLine.shown(destination));
      }
      // an IPv6 address without brackets has no port
      int at = destination.lastIndexOf('@');
      return host(
          at < 0 ? null : destination.substring(0, at), destination.substring(at + 1), null);
    } catch (IllegalArgumentException e) {
      throw line.error(String.valueOf(e.getMessage()));
    }
  }

  private SshHost host(@Nullable String user, String host, @Nullable String port) {
    if (user != null && user.contains(":")) {
      throw new IllegalArgumentException("a host cannot have a password; log in with a key");
    }
    String portText = port != null ? port : value(PORT);
    if (portText != null && !portText.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "a port must be a number, got: " + HostLine.shown(portText));
    }
    String address = value(ADDRESS);
    return new SshHost(
        host,
        Objects.requireNonNullElse(value(HOST), host),
        user != null ? user : value(USER),
        portText == null ? null : Integer.valueOf(portText),
        value(KEY),
        address == null ? null : address.replaceFirst("^\\[(.*)\\]$", "$1"),
        value(DIRECTORY),
        value(ZONE));
  }

  private @Nullable String value(List<String> keys) {
    for (String key : keys) {
      String value = settings.get(key);
      if (value != null && value.contains("{{")) {
        throw new IllegalArgumentException(
            key + " is a template, which is not evaluated; write its value");
      }
      if (value != null) {
        return value;
      }
    }
    return null;
  }
}
