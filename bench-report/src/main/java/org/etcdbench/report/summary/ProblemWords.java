package org.etcdbench.report.summary;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.etcdbench.core.result.Finding;

/** The short descriptions of the findings that invalidate a test. */
final class ProblemWords {
  private static final String SEPARATOR = ", ";

  private ProblemWords() {}

  /** A short description of a finding code. */
  static String of(Finding.Code code) {
    return switch (code) {
      case LITTLES_LAW -> "throughput and latency do not match";
      case GENERATOR_LIMITED -> "load generator too slow";
      case GENERATOR_DOMINATES -> "mostly load generator time";
      case ERRORS -> "too many errors";
      case NO_SPACE -> "database full";
      case QUOTA_NEAR -> "database nearly full";
      case PROBE_LATENCY -> "probe latency too high";
      case PROMISE_BROKEN -> "guarantee violated";
      case MEMBER_SILENT -> "member not responding";
      case MEMBER_LAGS -> "member lagging";
      case MEMBERS_CHANGED -> "membership changed";
      case DATA_DIFFERS -> "data differs between members";
      case NOT_STEADY -> "no steady state";
      case NO_ANSWER -> "no response";
      case ALARM -> "alarm raised";
      case CODE_BLOCKED -> "asynchronous code blocked";
      case REQUESTS_NOT_AWAITED -> "calls did not wait";
      case ASSERTION_FAILED -> "an assertion failed";
      default -> code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  /** Lists the descriptions; empty if there are no codes. */
  static String of(List<Finding.Code> codes) {
    return codes.stream().map(ProblemWords::of).collect(Collectors.joining(SEPARATOR));
  }
}
