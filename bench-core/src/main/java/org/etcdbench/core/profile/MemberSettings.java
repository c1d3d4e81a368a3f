package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.ValueParser;
import org.etcdbench.core.scenario.setting.Values;

/** The maps {@code etcd.flags} and {@code etcd.env}, whose keys the user chooses. */
enum MemberSettings {
  FLAGS("[a-z][a-z0-9-]*", "a flag name without leading dashes, like snapshot-count"),
  ENV("[A-Za-z_][A-Za-z0-9_]*", "a variable name of letters, digits and '_', like GOGC");

  private static final ValueParser<String> ONE_LINE =
      Values.text(Pattern.compile("\\P{Cntrl}+"), "one line of text");

  private final Pattern name;
  private final String nameRule;

  MemberSettings(String name, String nameRule) {
    this.name = Pattern.compile(name);
    this.nameRule = nameRule;
  }

  /** Returns the map that an override such as {@code etcd.env.GOGC} changes, if any. */
  static Optional<MemberSettings> of(String overrideKey) {
    return Stream.of(values()).filter(map -> overrideKey.startsWith(map.prefix())).findFirst();
  }

  static boolean holds(Setting<?> setting) {
    return Stream.of(values()).anyMatch(map -> map.setting().equals(setting));
  }

  private Setting<?> setting() {
    return this == FLAGS ? NestedSettings.ETCD_FLAGS : NestedSettings.ETCD_ENV;
  }

  String prefix() {
    return setting().key() + ".";
  }

  /** Reads all valid values of each name, in the order of the profile. */
  Map<String, List<String>> lists(Section etcd) {
    Section map = etcd.innerWithAnyKeys(setting());
    Map<String, List<String>> lists = new LinkedHashMap<>();
    for (String entry : map.keys()) {
      if (!name.matcher(entry).matches()) {
        map.report(entry, entry + ": the key must be " + nameRule);
        continue;
      }
      List<String> values = map.axis(entry, MemberSettings::value).plain();
      if (values.stream().distinct().count() < values.size()) {
        map.report(entry, entry + " lists a value twice; remove one");
      }
      lists.put(entry, values);
    }
    return lists;
  }

  /** Reads the value of each name. A plan describes one configuration, so a list is a problem. */
  Map<String, String> single(Section etcd) {
    Map<String, String> single = new LinkedHashMap<>();
    lists(etcd)
        .forEach(
            (entry, values) -> {
              if (values.size() > 1) {
                etcd.innerWithAnyKeys(setting())
                    .report(
                        entry,
                        entry
                            + " must have one value here; only the commands run and disturb compare several, and not with --against. On the command line, write a comma within a value as \\,");
              }
              values.stream().findFirst().ifPresent(value -> single.put(entry, value));
            });
    return single;
  }

  /** Returns {@code args} followed by {@code etcd.flags}; etcd uses the last of a repeated flag. */
  static List<String> withFlags(List<String> args, Section etcd) {
    List<String> all = new ArrayList<>(args);
    FLAGS.single(etcd).forEach((flag, value) -> all.add("--" + flag + "=" + value));
    return all;
  }

  /** Refuses secrets, because results store the profile and process lists show the values. */
  private static String value(String key, String text) {
    String assignment = key + "=" + text;
    checkArgument(
        Secrets.hiddenInQuote(assignment).equals(assignment),
        "%s looks like a secret, and results store the profile; remove it (local members inherit exported variables, except ETCD_*)",
        key);
    return ONE_LINE.parse(key, text);
  }
}
