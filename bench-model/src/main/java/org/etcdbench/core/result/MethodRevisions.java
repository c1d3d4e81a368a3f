package org.etcdbench.core.result;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.scenario.Scenario;

/**
 * The revisions of the measuring method. A result records one number, and each test in it has the
 * latest revision up to that number that changed its figures, so other tests keep their baselines.
 *
 * @param changes for each revision from 2 on, the tests whose figures it changed
 */
public record MethodRevisions(List<BiPredicate<Environment, Scenario>> changes) {
  /** Append to this list when a change of etcd-bench gives other figures for the same cluster. */
  public static final MethodRevisions KNOWN =
      new MethodRevisions(List.of(MethodRevisions::largeWritesBesideHugePages));

  /** Also that of results that record none. */
  private static final int FIRST = 1;

  /** From this value size on, each write makes a member take a new page of memory. */
  private static final int PAGE_BYTES = 4096;

  public MethodRevisions {
    changes = List.copyOf(changes);
  }

  /** The revision that new results record. */
  public int latest() {
    return FIRST + changes.size();
  }

  /** The revision of a test. That of a later etcd-bench may have changed any test. */
  public int of(Environment environment, Scenario test) {
    int revision = Optional.ofNullable(environment.methodRevision()).orElse(FIRST);
    while (revision > FIRST
        && revision <= latest()
        && !changes.get(revision - FIRST - 1).test(environment, test)) {
      revision--;
    }
    return revision;
  }

  /** The first difference in how two results measure these tests; empty if there is none. */
  public Optional<Mismatch> between(
      BenchResult one, BenchResult other, List<ScenarioResult> tests) {
    if (one.imported() || other.imported()) {
      return Optional.empty();
    }
    return tests.stream()
        .map(
            test ->
                new Mismatch(
                    "method_revision",
                    Integer.toString(of(one.environment(), test.scenario())),
                    Integer.toString(of(other.environment(), test.scenario()))))
        .filter(revisions -> !revisions.value().equals(revisions.other()))
        .findFirst();
  }

  /** Revision 2: with a heap of huge pages, members on the same machine get memory sooner. */
  private static boolean largeWritesBesideHugePages(Environment environment, Scenario test) {
    boolean sameMachine =
        environment.setup().filter(MemberSetup::startedByTool).isPresent()
            && environment.hostSetup().isEmpty();
    return sameMachine
        && environment.jvmArgs().contains("-XX:+UseTransparentHugePages")
        && test.kinds().stream()
            .anyMatch(
                kind ->
                    kind.operation().carriesValue() && kind.data().meanValueBytes() >= PAGE_BYTES);
  }
}
