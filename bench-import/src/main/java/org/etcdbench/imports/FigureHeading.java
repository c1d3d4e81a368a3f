package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.imports.Column.Subject;
import org.jspecify.annotations.Nullable;

/**
 * Parses an English or Chinese latency or throughput heading word by word, in any word order. An
 * unknown word rejects the heading: {@code p99 of fsync} is not a request latency. Not thread-safe.
 */
final class FigureHeading {
  private enum Word {
    MEMBERS(Synonyms.NUMBER_OF_MEMBERS),
    BYTES_PER_SECOND(
        "(?:[kmgt]i?)?(?:b|bytes?|bits?)\\s*(?:/|per|p)\\s*s(?:ec(?:ond)?)?|[kmg]bps|字节/秒"),
    PER_SECOND(
        "(?<thousands>k|千|thousand"
            + " )?\\s*(?<what>requests?|reqs?\\.?|rq|ops?|operations?|queries|query|txns?"
            + "|transactions?|calls?|puts?|writes?|reads?|gets?|ranges?|keys?|次|请求|1)?\\s*(?:/|per)\\s*"
            + "(?:s|secs?|seconds?|秒)"),
    THROUGHPUT(
        "(?<kilo>k)?(?:qps|tps|rps|ops|iops)|thr(?:ough|u)put|th?put|thr?pt|xput|吞吐[量率]?|每秒(?:请求|操作|查询|事务|写入|读取)?数?"),
    PERCENTILE(
        "t?p\\s?(?<digits>\\d{2}\\.\\d+|\\d{2,5})|(?<pct>\\d{2,3}(?:\\.\\d+)?)\\s?(?:%ile|%|th|st|nd|rd|percentile|pctl?|百?分位[数值]?)"),
    MEDIAN("median|中位数?|中值"),
    MEAN("averages?|avg\\.?|mean|平均值?|均值"),
    MIN("min(?:imum)?\\.?|least|fastest|lowest|最小值?|最低|最快"),
    MAX("max(?:imum)?\\.?|slowest|greatest|highest|worst|最大值?|最高|最慢"),
    LATENCY(
        "latency|latencies|lat\\.?|resp(?:onse|\\.)? ?times?|round[- ]trip times?|rtt?|延迟|时延|延时|响应时间"),
    TIME("times?|duration|耗时|用时|时间"),
    WRITE("writes?|writing|puts?|写入?"),
    READ("reads?|reading|ranges?|gets?|读取?"),
    LINEARIZABLE("lineari[sz](?:able|ed)|" + Synonyms.LINEARIZABLE_IN_CHINESE),
    SERIALIZABLE("seriali[sz]able|" + Synonyms.SERIALIZABLE_IN_CHINESE),
    THOUSANDS("thousands?|k|千"),
    TEN_THOUSANDS("w|万"),
    TOTAL("total|overall|总"),
    UNIT(Cells.TIME_UNIT),
    FILLER(
        "(?:higher|lower|more|less|bigger|smaller) is better|越[高低大小]越好|approx\\.?|measured|per|requests?|reqs?|operations?|each|of|the|in|for|a|etcd|client|cluster|percentiles?|%ile|pctl?|at|quantiles?|单位|每个?|请求|操作|的|个|次|值");

    /** A word boundary for Latin text that also matches between Chinese characters. */
    private static final String EDGE = "(?:(?<![a-z0-9])|(?![a-z0-9]))";

    private final Pattern pattern;

    Word(String form) {
      pattern = Pattern.compile(EDGE + "(?:" + form + ")" + EDGE);
    }
  }

  private static final Pattern BETWEEN = Pattern.compile("[\\s_,;:()\\[\\]{}<>/|=-]+");
  private static final Set<Word> STATISTICS =
      EnumSet.of(Word.PERCENTILE, Word.MEDIAN, Word.MEAN, Word.MIN, Word.MAX);
  private static final int KILO = 3;

  /** The space in {@code ops sec}, where the name of a column in a script cannot have a slash. */
  private static final Pattern MISSING_SLASH =
      Pattern.compile(
          "(?<=ops|reqs?|requests|operations|queries|txns?|transactions|writes|reads|puts|gets)[ .-](?=(?:s|sec|second)\\b)");

  /** Unlike {@code avg reqs sec}, {@code avg req s} is as likely to be a latency in seconds. */
  private static final Pattern SEC = Pattern.compile("\\bsec");

  private final Set<Word> words = EnumSet.noneOf(Word.class);
  private final List<LatencyKind> kinds = new ArrayList<>();
  private @Nullable Double unit;
  private @Nullable Integer members;
  private int zeros;

  private FigureHeading() {}

  /** Returns the column; empty if the heading is not a supported measurement. */
  static Optional<Column> of(String heading) {
    String words = heading.replace('_', ' ');
    String rate = MISSING_SLASH.matcher(words).replaceFirst("/");
    return (SEC.matcher(words).find() ? Stream.of(rate, words) : Stream.of(words, rate))
        .distinct()
        .flatMap(reading -> parse(reading).stream())
        .findFirst();
  }

  private static Optional<Column> parse(String words) {
    FigureHeading figure = new FigureHeading();
    return figure.takeAll(words) ? figure.column() : Optional.empty();
  }

  private boolean takeAll(String heading) {
    int at = 0;
    while (at < heading.length()) {
      Matcher between = BETWEEN.matcher(heading).region(at, heading.length());
      if (between.lookingAt()) {
        at = between.end();
        continue;
      }
      int end = takeOne(heading, at);
      if (end <= at) {
        return false;
      }
      at = end;
    }
    return true;
  }

  /** Consumes the word at {@code at} and returns its end, or {@code at} if it is unknown. */
  private int takeOne(String heading, int at) {
    for (Word word : Word.values()) {
      Matcher matcher =
          word.pattern.matcher(heading).region(at, heading.length()).useTransparentBounds(true);
      if (matcher.lookingAt() && matcher.end() > at) {
        return take(word, matcher) ? matcher.end() : at;
      }
    }
    return at;
  }

  private boolean take(Word word, Matcher matcher) {
    switch (word) {
      case MEMBERS -> {
        if (members != null) {
          return false;
        }
        members = Integer.valueOf(matcher.group("number"));
      }
      case PER_SECOND -> {
        takeSubject(matcher.group("what"));
        zeros = matcher.group("thousands") == null ? zeros : KILO;
      }
      case THROUGHPUT -> zeros = matcher.group("kilo") == null ? zeros : KILO;
      case THOUSANDS -> zeros = KILO;
      case TEN_THOUSANDS -> zeros = KILO + 1;
      case UNIT -> {
        Double named = Cells.timeUnit(matcher.group()).orElse(null);
        if (unit != null && !unit.equals(named)) {
          return false;
        }
        unit = named;
      }
      case PERCENTILE -> {
        String digits =
            matcher.group("digits") == null ? matcher.group("pct") : matcher.group("digits");
        Optional<LatencyKind> kind =
            digits == null ? Optional.empty() : LatencyKind.ofDigits(digits.replace(".", ""));
        if (kind.isEmpty()) {
          return false;
        }
        kinds.add(kind.get());
      }
      case MEDIAN -> kinds.add(LatencyKind.MEDIAN);
      case MEAN -> kinds.add(LatencyKind.MEAN);
      case MIN -> kinds.add(LatencyKind.MIN);
      case MAX -> kinds.add(LatencyKind.MAX);
      default -> {}
    }
    words.add(word);
    return true;
  }

  private void takeSubject(@Nullable String what) {
    if (what != null && Word.WRITE.pattern.matcher(what).matches()) {
      words.add(Word.WRITE);
    } else if (what != null && Word.READ.pattern.matcher(what).matches()) {
      words.add(Word.READ);
    }
  }

  private Optional<Column> column() {
    boolean rate = words.contains(Word.PER_SECOND) || words.contains(Word.THROUGHPUT);
    boolean time = words.contains(Word.LATENCY) || words.contains(Word.TIME);
    if (words.contains(Word.BYTES_PER_SECOND)
        || words.containsAll(EnumSet.of(Word.WRITE, Word.READ))) {
      return Optional.empty();
    }
    if (rate) {
      boolean mean = kinds.isEmpty() || kinds.equals(List.of(LatencyKind.MEAN));
      return mean && !time && unit == null
          ? Optional.of(new Column.Qps(zeros, subject()))
          : Optional.empty();
    }
    boolean statistic = words.stream().anyMatch(STATISTICS::contains);
    // the average of a percentile over several runs
    if (kinds.size() == 2
        && (words.contains(Word.PERCENTILE) || words.contains(Word.MEDIAN))
        && kinds.get(0).equals(LatencyKind.MEAN)) {
      kinds.remove(0);
    }
    if (kinds.size() > 1
        || zeros > 0
        || words.contains(Word.TOTAL)
        || !(statistic || words.contains(Word.LATENCY))) {
      return Optional.empty();
    }
    return Optional.of(
        new Column.Latency(kinds.isEmpty() ? LatencyKind.MEAN : kinds.get(0), unit, subject()));
  }

  private Subject subject() {
    Consistency consistency =
        words.contains(Word.LINEARIZABLE)
            ? Consistency.LINEARIZABLE
            : words.contains(Word.SERIALIZABLE) ? Consistency.SERIALIZABLE : null;
    boolean read = words.contains(Word.READ) || consistency != null;
    Operation operation =
        words.contains(Word.WRITE) ? Operation.PUT : read ? Operation.RANGE : null;
    return new Subject(operation, consistency, members);
  }
}
