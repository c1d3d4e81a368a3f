package org.etcdbench.runner;

import static org.etcdbench.core.result.EnvironmentKey.ETCD_VERSION;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.compare.ResumedStops;

/**
 * Decides which earlier results can be in the baseline of a result.
 *
 * @param ignoreFingerprint whether to accept results with a different fingerprint
 */
record ComparableResults(BenchResult result, SetupDifferences setups, boolean ignoreFingerprint) {
  private static final String WORKLOAD = "workload";

  /** Loads a result if it is usable. Checks the summary first, which is cheaper to read. */
  Optional<BenchResult> load(StoredResult earlier, Consumer<String> onSkipped) {
    Optional<String> reason = rejection(earlier.summary());
    if (reason.isEmpty()) {
      try {
        BenchResult other = EarlierImports.withTargetsOf(result, ResultStore.load(earlier.path()));
        reason = rejection(other);
        if (reason.isEmpty()) {
          return Optional.of(other);
        }
      } catch (IOException e) {
        onSkipped.accept(String.valueOf(e.getMessage()));
        return Optional.empty();
      }
    }
    reason.ifPresent(why -> onSkipped.accept(earlier.summary().id() + ": " + why));
    return Optional.empty();
  }

  /** False if the summary alone rules a result out, which spares reading a long history. */
  boolean mayBeUsable(ResultSummary other) {
    return rejection(other).isEmpty()
        && (ignoreFingerprint
            || ETCD_VERSION.of(other.environment()).equals(ETCD_VERSION.of(result.environment())));
  }

  private Optional<String> rejection(ResultSummary other) {
    if (other.kind() != result.kind()) {
      return Optional.of("is " + other.kind().noun() + ", not " + result.kind().noun());
    }
    return other.profile().name().equals(result.profile().name())
        ? ResumedStops.objection(other.profile())
        : Optional.of("uses profile " + other.profile().name());
  }

  private Optional<String> rejection(BenchResult other) {
    if (!other.valid()) {
      return Optional.of("is incomplete or invalid");
    }
    List<Mismatch> mismatches =
        new ArrayList<>(Fingerprint.of(other).mismatches(Fingerprint.of(result)));
    mismatches.addAll(setups.of(other, result));
    MethodRevisions.KNOWN.between(other, result, result.scenarios()).ifPresent(mismatches::add);
    return ignoreFingerprint || mismatches.isEmpty()
        ? Optional.empty()
        : Optional.of(
            mismatches.stream().map(ComparableResults::describe).collect(Collectors.joining("; ")));
  }

  /** Describes a mismatch, omitting the unreadable workload hashes. */
  private static String describe(Mismatch mismatch) {
    return mismatch.name().equals(WORKLOAD) ? "different workload" : mismatch.text();
  }
}
