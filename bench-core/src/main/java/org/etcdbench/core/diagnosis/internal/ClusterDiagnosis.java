package org.etcdbench.core.diagnosis.internal;

import java.util.List;
import org.etcdbench.core.result.log.LogAnalysis;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was concluded from the evidence, except the ranking of the logs' causes.
 *
 * @param inputs describes each piece of evidence
 * @param logs null without logs
 * @param history null without Prometheus
 */
public record ClusterDiagnosis(
    List<String> inputs,
    List<Problem> problems,
    List<String> facts,
    List<Conclusions.Gap> gaps,
    @Nullable LogAnalysis logs,
    @Nullable History history) {}
