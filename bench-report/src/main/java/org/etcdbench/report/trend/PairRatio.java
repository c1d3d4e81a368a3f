package org.etcdbench.report.trend;

import java.util.Optional;
import org.etcdbench.report.stats.Interval;

/**
 * One metric of a build, divided by that of its reference.
 *
 * @param referenceValue in the metric's unit
 * @param ratio estimated run by run, so it can differ from the quotient of the two values
 * @param interval95 empty for a single run
 * @param pValue of the hypothesis that the ratio is 1, without a correction
 */
public record PairRatio(
    String referenceId,
    ReferenceBuild reference,
    double referenceValue,
    double ratio,
    Optional<Interval> interval95,
    double pValue) {}
