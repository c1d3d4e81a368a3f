package org.etcdbench.cli.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/** Corrects a refused command line that has the words of etcd's {@code benchmark}. */
public record NearMisses(String program) {
  private static final Set<String> WITH_PROFILE = Set.of("run", "capacity", "disturb");

  /** The profile key with the same meaning as a flag. */
  private static final Map<Flag, Setting<?>> KEYS =
      Map.of(
          Flag.CONNS, Settings.CONNS,
          Flag.CLIENTS, Settings.CLIENTS,
          Flag.TOTAL, NestedSettings.MEASUREMENT_TOTAL,
          Flag.RATE, Settings.RATE,
          Flag.KEY_SIZE, Settings.KEY_SIZE,
          Flag.VAL_SIZE, Settings.VALUE_SIZE,
          Flag.KEY_SPACE_SIZE, Settings.KEY_SPACE,
          Flag.LIMIT, Settings.LIMIT,
          Flag.CONSISTENCY, Settings.CONSISTENCY);

  /** The profile setting with the same meaning as a switch. */
  private static final Map<Flag, String> SETTINGS =
      Map.of(Flag.TARGET_LEADER, "target=leader", Flag.SEQUENTIAL_KEYS, "key-order=sequential");

  /**
   * Returns a line with the command that was probably meant; empty if none is known.
   *
   * @param command the command that refused the arguments; empty if none was recognized
   */
  public Optional<String> hint(Optional<String> command, List<String> words) {
    Optional<List<String>> meant = Optional.empty();
    if (command.isEmpty()) {
      meant = asBenchmark(words);
    } else if (WITH_PROFILE.contains(command.get())) {
      int at = words.indexOf(command.get());
      List<String> others = new ArrayList<>(words);
      others.remove(command.get());
      // watch is also a built-in profile
      boolean subcommand =
          at >= 0
              && at < others.size()
              && isSubcommand(others.get(at))
              && !others.get(at).equals("watch");
      meant = subcommand ? asBenchmark(others) : withOverrides(words);
    }
    return meant.map(
        line ->
            Stream.concat(Stream.of(program), line.stream())
                .map(ShellWords::quoted)
                .collect(Collectors.joining(" ", "Did you mean: ", "")));
  }

  private static boolean isSubcommand(String word) {
    return Subcommand.labelled(word).isPresent();
  }

  private static Optional<List<String>> asBenchmark(List<String> words) {
    return Optional.of(
            Stream.concat(
                    Stream.of("benchmark"),
                    words.stream().filter(word -> !word.equals("benchmark")))
                .toList())
        .filter(line -> words.stream().anyMatch(NearMisses::isSubcommand));
  }

  /** Turns flags, and overrides that are named after flags, into overrides of profile keys. */
  private static Optional<List<String>> withOverrides(List<String> words) {
    List<String> line = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      Optional<Flag> flag = flag(word);
      if (flag.filter(SETTINGS::containsKey).isPresent()) {
        line.addAll(List.of("-p", String.valueOf(SETTINGS.get(flag.get()))));
      } else if (flag.filter(KEYS::containsKey).isPresent() && word.contains("=")) {
        line.addAll(List.of("-p", override(word.substring(2))));
      } else if (flag.filter(KEYS::containsKey).isPresent() && i + 1 < words.size()) {
        line.addAll(List.of("-p", override(word.substring(2) + "=" + words.get(++i))));
      } else {
        line.add(i > 0 && words.get(i - 1).equals("-p") ? override(word) : word);
      }
    }
    return line.equals(words) ? Optional.empty() : Optional.of(runnable(line));
  }

  private static Optional<Flag> flag(String word) {
    return word.startsWith("--")
        ? Flag.labelled(word.substring(2).split("=", 2)[0])
        : Optional.empty();
  }

  private static String override(String setting) {
    String[] parts = setting.split("=", 2);
    String name = parts[0].equals("requests") ? Flag.TOTAL.label() : parts[0].replace('_', '-');
    Optional<String> key = Flag.labelled(name).map(KEYS::get).map(Setting::key);
    if (parts.length < 2 || key.isEmpty()) {
      return setting;
    }
    String value =
        name.equals(Flag.CONSISTENCY.label())
            ? Map.of("l", "linearizable", "s", "serializable").getOrDefault(parts[1], parts[1])
            : parts[1];
    // a key that was already right keeps its spelling
    return (key.get().equals(name) ? parts[0] : key.get()) + "=" + value;
  }

  /** Adds what the new overrides require. */
  private static List<String> runnable(List<String> line) {
    boolean loadIsSet = startsAny(line, "clients=", "load=", "rate=");
    Optional<String> conns = line.stream().filter(word -> word.startsWith("conns=")).findFirst();
    if (conns.isPresent() && !loadIsSet) {
      // conns replaces a profile's loads, which would leave one client for all connections
      line.addAll(List.of("-p", conns.get().replace("conns=", "clients=")));
    } else if (!loadIsSet
        && startsAny(line, "measurement.total=")
        && startsAny(line, "--endpoints")
        && !line.contains("--saturate")) {
      line.add("--saturate");
    }
    return line;
  }

  private static boolean startsAny(List<String> words, String... prefixes) {
    return words.stream().anyMatch(word -> Stream.of(prefixes).anyMatch(word::startsWith));
  }
}
