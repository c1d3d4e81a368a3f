package org.etcdbench.report.trend;

/**
 * A position at which a series changed.
 *
 * @param index the index of the first point after the change
 * @param qHat the energy statistic of the split; 0 if it was found in another way
 * @param shift the difference between the adjacent segments
 */
record ChangePoint(int index, double qHat, Shift shift) {}
