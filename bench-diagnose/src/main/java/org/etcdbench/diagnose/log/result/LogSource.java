package org.etcdbench.diagnose.log.result;

import org.jspecify.annotations.Nullable;

/**
 * Parsing statistics for one log input.
 *
 * @param lines lines that are not blank
 * @param unknownLines lines from other programs, or in an unknown format
 * @param firstUnknownLine the number of the first of those, from 1; null if there is none
 * @param cutLines etcd lines that end early, and were read up to there
 * @param failure why the input ended early; null if it was read to its end
 */
public record LogSource(
    String name,
    long lines,
    long unknownLines,
    @Nullable Long firstUnknownLine,
    long cutLines,
    @Nullable String failure) {}
