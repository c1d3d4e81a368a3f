package org.etcdbench.cluster.ssh;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.text.TextFile;

/**
 * Hosts as the user lists them. Its factories throw an {@link IllegalArgumentException} that says
 * what is wrong, and where.
 *
 * @param hosts in the user's order; at least one, with unique names
 * @param warnings about settings that have no effect
 */
public record HostList(List<SshHost> hosts, List<String> warnings) {
  /** The preflight connects every pair of hosts. */
  static final int MAX_HOSTS = 32;

  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern WITH_GROUP = Pattern.compile("(.+):([\\w.-]+)");
  private static final Pattern YAML =
      Pattern.compile("(?m)^(---|[ \\t]*(all|hosts|children):)[ \\t]*$");

  public HostList {
    hosts = List.copyOf(hosts);
    warnings = List.copyOf(warnings);
  }

  /**
   * Reads the value of an option.
   *
   * @param option its name, for messages
   * @param value hosts separated by commas, {@code @FILE}, or {@code @FILE:GROUP}
   */
  public static HostList of(String option, String value) {
    if (!value.startsWith("@")) {
      if (new File(value).isFile()) {
        throw new IllegalArgumentException(
            option + ": " + value + " is a file; write @" + value + " to read the hosts from it");
      }
      return plain(option, HostLine.split(option, TextFile.plain(value).replace('\n', ','), true));
    }
    String file = fileOf(value);
    return read(
        Path.of(file),
        file.length() + 1 == value.length() ? "all" : value.substring(file.length() + 2));
  }

  /** The file that {@code @FILE} or {@code @FILE:GROUP} names. */
  public static String fileOf(String value) {
    String name = value.substring(1);
    Matcher group = WITH_GROUP.matcher(name);
    return !new File(name).exists() && group.matches() ? group.group(1) : name;
  }

  /**
   * Reads a list or an Ansible INI inventory.
   *
   * @param group of the inventory; {@code all} for every host
   */
  public static HostList read(Path file, String group) {
    try {
      return parse(file.toString(), TextFile.read(file, MAX_BYTES), group);
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException(file + ": no such file", e);
    } catch (AccessDeniedException e) {
      throw new IllegalArgumentException(file + ": permission denied", e);
    } catch (IOException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  static HostList parse(String source, String text, String group) {
    if (YAML.matcher(text).find()) {
      throw new IllegalArgumentException(
          source
              + ": YAML inventories are not supported; use the INI format, or write one host per line");
    }
    List<String> lines = text.lines().toList();
    if (Inventory.recognizes(lines) || !group.equals("all")) {
      return inventory(source, new Inventory(source, lines), group);
    }
    List<HostLine> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      entries.addAll(HostLine.split(source + ", line " + (i + 1), lines.get(i), true));
      requireFew(source, entries.size(), "");
    }
    return plain(source, entries);
  }

  private static HostList plain(String source, List<HostLine> lines) {
    List<HostEntry> entries = new ArrayList<>();
    for (HostLine line : lines) {
      Map<String, String> settings = line.settings();
      for (String key : settings.keySet()) {
        if (!HostEntry.isOwnKey(key)) {
          throw line.error("unknown setting " + HostLine.shown(key) + "; use address, dir or zone");
        }
      }
      HostRange.expand(line).forEach(name -> entries.add(new HostEntry(line, name, settings)));
      requireFew(source, entries.size(), "");
    }
    return new HostList(hosts(source, entries), List.of());
  }

  private static HostList inventory(String source, Inventory inventory, String group) {
    if (!inventory.groups().contains(group)) {
      throw new IllegalArgumentException(
          source
              + " has no group "
              + HostLine.shown(group)
              + "; its groups are "
              + String.join(", ", inventory.groups()));
    }
    Set<String> names = inventory.hostsOf(group);
    requireFew(source, names.size(), "; select a group with @" + source + ":GROUP");
    return new HostList(
        hosts(source, inventory.entries(names)),
        inventory.ignored().stream()
            .map(
                key ->
                    source
                        + ": "
                        + key
                        + " is ignored; set SSH options in an SSH configuration file, and log in with a key")
            .toList());
  }

  private static void requireFew(String source, int count, String advice) {
    if (count > MAX_HOSTS) {
      throw new IllegalArgumentException(
          source + " lists more than the limit of " + MAX_HOSTS + " hosts" + advice);
    }
  }

  /** Adds the port or user to host names that would otherwise be ambiguous. */
  private static List<SshHost> hosts(String source, List<HostEntry> entries) {
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(
          source + " lists no hosts; write each as [user@]host[:port]");
    }
    List<SshHost> all = entries.stream().map(HostEntry::host).toList();
    Map<String, SshHost> unique = new LinkedHashMap<>();
    for (int i = 0; i < all.size(); i++) {
      SshHost host = all.get(i);
      boolean ambiguous =
          all.stream().filter(other -> other.name().equalsIgnoreCase(host.name())).count() > 1;
      SshHost named = ambiguous ? host.named(entries.get(i).destination()) : host;
      if (unique.put(named.name().toLowerCase(Locale.ROOT), named) != null) {
        throw entries
            .get(i)
            .line()
            .error("the host " + named.name() + " is listed twice; remove one entry");
      }
    }
    return List.copyOf(unique.values());
  }
}
