package org.etcdbench.api;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
          Map.entry("--etcd-version", "set(\"etcd.version\", version)"),
          Map.entry("--full", "as(\"text\")"),
          Map.entry("--max-rate", "upTo(rate)"),
          Map.entry("--max-time", "maxTime(limit)"),
          Map.entry("--no-tls", "withoutTls()"),
          Map.entry("--ports", "ports(client, peer)"),
          Map.entry("--pprof", "pprof()"),
          Map.entry("--precision", "precisionPct(n)"),
          Map.entry("--quota", "quota(bytes)"),
          Map.entry("--runs", "runs(n)"),
          Map.entry("--ssh-config", "sshConfig(file)"),
          Map.entry("--stop-if", "set(\"stop-if\", limit)"));

  /**
   * The groups are a key and its values, or else an option and any number, version or limit after
   * it.
   */
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<![\\w-])(?:-p\\s+([\\w.-]*\\w)=(\\S*[^\\s.,:;])"
              + "|(--[a-z-]+)(?:\\s+(\\d+\\.\\d+\\.\\d+|\\d+(?![\\w%]|\\.\\d)|never\\b|'[^']*'))?)");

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

  String reword(String text) {
    return OPTION.matcher(text).replaceAll(option -> Matcher.quoteReplacement(method(option)));
  }

  private String method(MatchResult match) {
    String option = match.group(3);
    String written = option == null ? "-p " : option;
    if (userTexts.stream().anyMatch(text -> text.contains(written))) {
      return match.group();
    }
    if (option == null) {
      List<String> values =
          Splitter.on(',').splitToStream(match.group(2)).map(ProgramHints::literal).toList();
      return "set(\"" + match.group(1) + "\", " + String.join(", ", values) + ")";
    }
    String method = METHODS.get(option);
    String value = match.group(4);
    if (method == null) {
      return match.group();
    }
    Matcher argument = ARGUMENT.matcher(method);
    return value != null && argument.find()
        ? argument.replaceFirst(Matcher.quoteReplacement(literal(value.replace("'", ""))))
        : method + match.group().substring(option.length());
  }

  /** A number or a placeholder such as {@code N} needs no quotes. */
  private static String literal(String value) {
    return value.matches("\\d+|N") ? value : '"' + value + '"';
  }
}
