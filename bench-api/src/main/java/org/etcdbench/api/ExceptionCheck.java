package org.etcdbench.api;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Scenario;

/** Turns the first exception and the first failed assertion of one run into findings. */
final class ExceptionCheck {
  private static final int MAX_TEXT_LENGTH = 200;

  private final Scenario test;
  private final CodeFailures failures;
  private final Map<Finding.Code, Finding> first = new ConcurrentSkipListMap<>();

  ExceptionCheck(Scenario test, CodeFailures failures) {
    this.test = test;
    this.failures = failures;
  }

  static boolean isAssertion(Throwable thrown) {
    return Throwables.getCausalChain(thrown).stream().anyMatch(AssertionError.class::isInstance);
  }

  /** Records what a call threw, or what its stage failed with. Thread-safe. */
  void add(Throwable failure) {
    // a stage wraps the exception of the stage that it depends on
    Throwable thrown =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    boolean assertion = isAssertion(thrown);
    Finding.Code code = assertion ? Finding.Code.ASSERTION_FAILED : Finding.Code.CODE_THREW;
    if (first.containsKey(code)) {
      return;
    }
    Finding finding =
        new Finding(
            code,
            (assertion ? "an assertion in " : "a call of ")
                + test.name()
                + " failed with \""
                + inOneLine(Throwables.getRootCause(thrown))
                + '"');
    if (first.putIfAbsent(code, finding) == null) {
      failures.callFailed(test, finding, thrown);
    }
  }

  /** The messages of assertion libraries span several lines, and may quote large values. */
  /** Adds a finding of the warm-up, unless the run has one of the same kind. */
  void addEarlier(Finding finding) {
    first.putIfAbsent(finding.code(), finding);
  }

  private static String inOneLine(Throwable thrown) {
    return Ascii.truncate(
        CharMatcher.whitespace().trimAndCollapseFrom(thrown.toString(), ' '),
        MAX_TEXT_LENGTH,
        "...");
  }

  List<Finding> findings() {
    return List.copyOf(first.values());
  }
}
