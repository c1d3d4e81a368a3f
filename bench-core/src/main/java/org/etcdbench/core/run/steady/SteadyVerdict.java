package org.etcdbench.core.run.steady;

/**
 * The steady-state verdict for a recording.
 *
 * @param steady whether the trimmed recording is steady
 * @param trimmedSeconds seconds to drop from the start; 0 if not steady
 * @param evidence a sentence with the supporting figures
 */
public record SteadyVerdict(boolean steady, int trimmedSeconds, String evidence) {}
