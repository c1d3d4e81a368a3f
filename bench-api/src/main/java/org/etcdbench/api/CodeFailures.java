package org.etcdbench.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What custom code threw during one benchmark. A result stores only the text, so this keeps the
 * exceptions themselves, as the causes of the library's own. Thread-safe.
 */
final class CodeFailures {
  private static final Logger log = LoggerFactory.getLogger(EtcdBench.class);

  /** At most one exception and one failed assertion for each run, in the order of arrival. */
  private final List<Failure> ofCalls = new CopyOnWriteArrayList<>();

  private final AtomicReference<@Nullable Throwable> ofSetUp = new AtomicReference<>();
  private final Set<List<Object>> logged = ConcurrentHashMap.newKeySet();
  private final Map<List<Object>, List<Finding>> ofWarmup = new ConcurrentHashMap<>();

  /**
   * One exception of a call.
   *
   * @param finding what the result says about it
   */
  private record Failure(Scenario test, Finding finding, Throwable thrown) {}

  void setUpFailed(Throwable thrown) {
    ofSetUp.compareAndSet(null, thrown);
  }

  /** Keeps a call's exception, and logs the first one of each test with its stack trace. */
  void callFailed(Scenario test, Finding finding, Throwable thrown) {
    ofCalls.add(new Failure(test, finding, thrown));
    if (isFirst(test, finding)) {
      log.warn("A call of {} failed", test.name(), thrown);
    }
  }

  /** Keeps the findings of a warm-up that belongs to no run. */
  void keepOfWarmup(Scenario test, List<Finding> findings) {
    ofWarmup.merge(
        code(test),
        findings,
        (earlier, later) -> Stream.concat(earlier.stream(), later.stream()).toList());
  }

  /** Returns those findings to the first run of the same code. */
  List<Finding> takeOfWarmup(Scenario test) {
    return Objects.requireNonNullElse(ofWarmup.remove(code(test)), List.of());
  }

  private static List<Object> code(Scenario test) {
    return List.of(test.name(), test.parameters());
  }

  /** Logs a finding once for each test. */
  void warn(Scenario test, Finding finding) {
    if (isFirst(test, finding)) {
      log.warn("{}", finding.message());
    }
  }

  private boolean isFirst(Scenario test, Finding finding) {
    return logged.add(List.of(test.name(), finding.code()));
  }

  /** Returns what a set-up threw, which ends the benchmark. */
  Optional<Throwable> ofSetUp() {
    return Optional.ofNullable(ofSetUp.get());
  }

  /** Returns the first failed assertion of any call, or else the first exception. */
  Optional<Throwable> ofCalls() {
    return first(ofCalls);
  }

  /** Like {@link #ofCalls}, for these rows. */
  Optional<Throwable> of(List<ScenarioResult> rows) {
    return first(
        ofCalls.stream()
            .filter(failure -> rows.stream().anyMatch(row -> belongsTo(failure, row)))
            .toList());
  }

  private static Optional<Throwable> first(List<Failure> own) {
    return own.stream()
        .filter(failure -> failure.finding().invalidates())
        .findFirst()
        .or(() -> own.stream().findFirst())
        .map(Failure::thrown);
  }

  /** Compared etcd versions run tests with the same ID, so the finding must match too. */
  private static boolean belongsTo(Failure failure, ScenarioResult row) {
    return failure.test().id().equals(row.scenario().id())
        && row.verdict().findings().contains(failure.finding());
  }
}
