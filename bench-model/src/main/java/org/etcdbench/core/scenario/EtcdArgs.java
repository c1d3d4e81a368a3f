package org.etcdbench.core.scenario;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A list of etcd command-line arguments, parsed by etcd's rules. */
public record EtcdArgs(List<String> list) {
  private static final Pattern OPTION = Pattern.compile("--?([^=]+)(?:=(.*))?");
  private static final Pattern NAME = Pattern.compile("--?[a-z]");
  private static final Pattern NOT_ZERO = Pattern.compile("[1-9]");

  public EtcdArgs {
    list = List.copyOf(list);
  }

  /**
   * Returns the last value given for an option, if any.
   *
   * @param name the option name without leading dashes
   */
  public Optional<String> last(String name) {
    Optional<String> last = Optional.empty();
    for (int i = 0; i < list.size(); i++) {
      Matcher option = OPTION.matcher(list.get(i));
      if (option.matches() && name.equals(option.group(1))) {
        // The value follows the equals sign or is the next argument.
        boolean next = option.group(2) == null && i + 1 < list.size();
        last = Optional.of(next ? list.get(i + 1) : String.valueOf(option.group(2)));
      }
    }
    return last;
  }

  /**
   * Whether a member with these arguments and variables compacts its history by itself. The
   * retention is a count or a Go duration, and any spelling of zero turns compaction off.
   */
  public boolean compactsAutomatically(Map<String, String> variables) {
    String retention =
        last("auto-compaction-retention")
            .orElse(variables.getOrDefault("ETCD_AUTO_COMPACTION_RETENTION", ""));
    return NOT_ZERO.matcher(retention).find();
  }

  /** The last value of each option, sorted by name. An option without a value is {@code true}. */
  public SortedMap<String, String> byName() {
    SortedMap<String, String> values = new TreeMap<>();
    for (int i = 0; i < list.size(); i++) {
      Matcher option = OPTION.matcher(list.get(i));
      if (NAME.matcher(list.get(i)).lookingAt() && option.matches()) {
        boolean next = i + 1 < list.size() && !NAME.matcher(list.get(i + 1)).lookingAt();
        values.put(
            option.group(1),
            Objects.requireNonNullElse(option.group(2), next ? list.get(i + 1) : "true"));
      }
    }
    return values;
  }
}
