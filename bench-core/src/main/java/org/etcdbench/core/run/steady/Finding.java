package org.etcdbench.core.run.steady;

/**
 * The result of a steady-state check.
 *
 * @param evidence a sentence with the supporting figures
 */
public record Finding(boolean passed, String evidence) {}
