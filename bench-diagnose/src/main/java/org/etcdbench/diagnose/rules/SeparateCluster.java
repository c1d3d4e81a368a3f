package org.etcdbench.diagnose.rules;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the clusters in evidence that is not all from one.
 *
 * @param name that of its first member
 * @param members its current members, as the evidence names them
 * @param logs the logs that are known to be from its members, by the names of {@link
 *     Problem#members}
 * @param quorum null if the evidence does not show the voters
 */
public record SeparateCluster(
    String name, List<String> members, List<String> logs, @Nullable Quorum quorum) {}
