package org.etcdbench.cluster;

/**
 * A cluster that a run needs.
 *
 * @param name of the run, unique within the invocation, made of {@code [A-Za-z0-9_.:-]}
 * @param repetition from 1
 * @param unlimited whether the members are exempt from the provider's CPU share
 * @param grows whether members will be added to it
 */
public record ClusterRequest(
    int members, String name, int repetition, boolean unlimited, boolean grows) {}
