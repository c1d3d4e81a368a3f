package org.etcdbench.api;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Names the library's methods where a message names an option, because a program has no command
 * line. Stored findings contain such options too, so they can only be replaced afterwards.
 *
 * @param userTexts what the user wrote; an option that occurs in these is never replaced
 */
record ProgramHints(List<String> userTexts) {
  /** For messages that quote nothing from custom code. */
  static final ProgramHints PLAIN = new ProgramHints(List.of());

  private static final Set<Finding.Code> QUOTING_CODE =
      Set.of(Finding.Code.ASSERTION_FAILED, Finding.Code.CODE_THREW);

  private static final Map<String, String> METHODS =
      Map.ofEntries(
          Map.entry("--allow-growth", "allowGrowth()"),
          Map.entry("--allow-other-etcd", "allowOtherEtcd()"),
          Map.entry("--at-least", "atLeast(rate)"),
          Map.entry("--cluster-members", "allMembers()"),
          Map.entry("--cpus", "cpus(count)"),
          Map.entry("--etcd", "etcdBinary(file)"),
          Map.entry("--etcd-version", "set(\"etcd.version\", version)"),
          Map.entry("--full", "as(\"text\")"),
          Map.entry("--hash-up-to", "hashUpTo(bytes)"),
          Map.entry("--link", "linkBitsPerSec(speed)"),
          Map.entry("--max-rate", "upTo(rate)"),
          Map.entry("--max-time", "maxTime(limit)"),
          Map.entry("--no-tls", "withoutTls()"),
          Map.entry("--ports", "ports(client, peer)"),
          Map.entry("--pprof", "pprof()"),
          Map.entry("--precision", "precisionPct(n)"),
          Map.entry("--quota", "quota(bytes)"),
          Map.entry("--runs", "runs(n)"),
          Map.entry("--ssh-config", "sshConfig(file)"),
          Map.entry("--start-spread", "gate(baseline, startSpreadPct)"),
          Map.entry("--stop-if", "set(\"stop-if\", limit)"),
          Map.entry("--yes", "saturate()"));

  /** Advice whose option has no method, or only one with the opposite meaning. */
  private static final Map<String, String> PHRASES =
      ImmutableMap.<String, String>builder()
          .put(
              "--sync and --round-trip, or --hosts",
              "sync(times) and roundTrip(times), or on(hosts)")
          .put(" (use --ignore-fingerprint to compare anyway)", "")
          .put("--etcd OLD,NEW", "compareVersions(old, new)")
          .put("--etcd <path>", "etcdBinary(file)")
          .put("-p accepts", "set() accepts")
          .put("that etcd, use --endpoints", "that etcd, use EtcdBench.existing")
          .put("add --saturate", "replace gentle() with saturate()")
          .put("measure with --saturate", "measure with clients(n)")
          .put("use --saturate", "replace gentle() with saturate()")
          .put("--saturate runs", "without gentle(), it runs")
          .put("without --saturate", "with gentle()")
          .put("use --tolerance", "run the command etcd-bench gate with --tolerance")
          .put("capacity --at-least RATE", "atLeast(rate)")
          .buildOrThrow();

  private static final Pattern KEY_AND_VALUES =
      Pattern.compile("-p\\s+([\\w.-]*\\w)=(\\S*[^\\s.,:;])");

  /** Matches adjacent keys, or else an option and any number, version or limit after it. */
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<![\\w-])(?:%1$s(?:\\s+%1$s)*".formatted(KEY_AND_VALUES.pattern())
              + "|(?<option>--[a-z-]+)"
              + "(?:\\s+(?<value>\\d+\\.\\d+\\.\\d+|\\d+(?![\\w%]|\\.\\d)|never\\b|'[^']*'))?)");

  /** The placeholder for the last argument of a method. */
  private static final Pattern ARGUMENT = Pattern.compile("\\w+(?=\\)$)");

  /** Protects the parameters and error messages of a result's custom code. */
  static ProgramHints of(BenchResult result) {
    return new ProgramHints(
        result.scenarios().stream()
            .filter(row -> row.scenario().custom())
            .flatMap(ProgramHints::userTexts)
            .toList());
  }

  private static Stream<String> userTexts(ScenarioResult row) {
    return Streams.concat(
        row.scenario().parameters().values().stream(),
        row.runs().stream()
            .flatMap(run -> run.iterations().stream())
            .flatMap(iteration -> iteration.errorTexts().keySet().stream()),
        row.verdict().findings().stream()
            .filter(finding -> QUOTING_CODE.contains(finding.code()))
            .map(Finding::message));
  }

  /** The call of a method that sets a value, such as {@code clients(0)}. */
  static String call(String method, ProfileOverride given) {
    String arguments = method.equals("set") ? "\"" + given.key() + "\", " : "";
    return method + "(" + arguments + literals(given.values()) + ")";
  }

  String reword(String text) {
    String reworded = text;
    for (Map.Entry<String, String> phrase : PHRASES.entrySet()) {
      if (userTexts.stream().noneMatch(own -> own.contains(phrase.getKey()))) {
        // a wrapped line can end between any two words
        String words = Pattern.quote(phrase.getKey()).replace(" ", "\\E\\s+\\Q");
        reworded = reworded.replaceAll(words, Matcher.quoteReplacement(phrase.getValue()));
      }
    }
    Matcher option = OPTION.matcher(reworded);
    return option.replaceAll(found -> Matcher.quoteReplacement(method(option)));
  }

  private String method(Matcher match) {
    String option = match.group("option");
    String written = option == null ? "-p " : option;
    if (userTexts.stream().anyMatch(text -> text.contains(written))) {
      return match.group();
    }
    if (option == null) {
      return KEY_AND_VALUES
          .matcher(match.group())
          .results()
          .map(
              key ->
                  "set(\"%s\", %s)"
                      .formatted(
                          key.group(1), literals(Splitter.on(',').splitToList(key.group(2)))))
          .collect(Collectors.joining("."));
    }
    String method = METHODS.get(option);
    String value = match.group("value");
    if (method == null) {
      return match.group();
    }
    Matcher argument = ARGUMENT.matcher(method);
    return value != null && argument.find()
        ? argument.replaceFirst(Matcher.quoteReplacement(literal(value.replace("'", ""))))
        : method + match.group().substring(option.length());
  }

  private static String literals(List<String> values) {
    return values.stream().map(ProgramHints::literal).collect(Collectors.joining(", "));
  }

  /** A number or a placeholder such as {@code N} needs no quotes. */
  private static String literal(String value) {
    return value.matches("-?\\d+|N") ? value : '"' + value + '"';
  }
}
