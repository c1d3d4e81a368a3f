package org.etcdbench.diagnose.capture;

/**
 * Totals of the changes that the capture's watch received.
 *
 * @param revisions the number of revisions; keys written together share one
 * @param busiestSecond the peak number of changes in one second
 * @param sentBytes the total size of the watch responses
 * @param answers the number of watch responses
 */
record WriteTotals(long revisions, long busiestSecond, long sentBytes, long answers) {}
