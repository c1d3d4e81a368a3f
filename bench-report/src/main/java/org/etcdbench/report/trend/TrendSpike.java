package org.etcdbench.report.trend;

/**
 * A single point that is far from the values before and after it.
 *
 * @param usual the median of its segment, in the metric's unit
 * @param changePct the deviation as a percentage of {@code usual}
 * @param last whether this is the latest point, which may prove to be the start of a change
 */
public record TrendSpike(int index, double usual, double changePct, boolean last) {}
