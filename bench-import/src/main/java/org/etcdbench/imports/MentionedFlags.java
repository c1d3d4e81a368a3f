package org.etcdbench.imports;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.benchmark.Flag;

/**
 * The flags of etcd's {@code benchmark} that stand outside a command, as in prose or a shell
 * variable. They may apply to the commands that follow, whose defaults are therefore unknown.
 */
final class MentionedFlags {
  private static final Pattern FLAG =
      Pattern.compile("(?:--|[—–])([a-z][a-z-]{1,20})[= ][\"']?(\\d{1,9}|[ls])\\b");

  /** A flag, and the key that its default would set. */
  record Mention(Flag flag, ScenarioKey key, String value, int line) {
    String text() {
      return "--" + flag.label() + "=" + value;
    }
  }

  private final Map<Flag, Mention> latest = new EnumMap<>(Flag.class);

  void read(String text, int line) {
    for (Matcher found = FLAG.matcher(text); found.find(); ) {
      String value = found.group(2);
      Flag.labelled(found.group(1))
          .ifPresent(
              flag ->
                  key(flag)
                      .ifPresent(key -> latest.put(flag, new Mention(flag, key, value, line))));
    }
  }

  private static Optional<ScenarioKey> key(Flag flag) {
    // without a rate, the load is that of its clients
    return flag == Flag.RATE
        ? Optional.of(ScenarioKey.CLIENTS)
        : BenchmarkFlags.WITH_DEFAULT.entrySet().stream()
            .filter(one -> one.getValue() == flag)
            .map(Map.Entry::getKey)
            .findFirst();
  }

  /** Forgets the flags that a command has, because the text was about that command. */
  void statedBy(BenchmarkCall call) {
    latest.keySet().removeIf(call::has);
  }

  /** The mentions that none of these titles states. */
  List<Mention> missingFrom(List<SectionTitle> titles) {
    return latest.values().stream()
        .filter(
            one ->
                titles.stream()
                    .noneMatch(title -> title.description().keys().containsKey(one.key())))
        .toList();
  }

  /** The mentions that differ from the defaults of a command. */
  List<Mention> missingFrom(BenchmarkCall call) {
    return latest.values().stream()
        .filter(
            one ->
                one.flag().appliesTo(call.subcommand())
                    && !call.has(one.flag())
                    && !one.value().equals(call.flag(one.flag())))
        .toList();
  }
}
