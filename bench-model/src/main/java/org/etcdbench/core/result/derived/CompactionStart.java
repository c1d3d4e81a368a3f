package org.etcdbench.core.result.derived;

import java.time.Instant;

/** When a compaction began. Metrics show only that it did between two scrapes. */
public record CompactionStart(Instant earliest, Instant latest) {}
