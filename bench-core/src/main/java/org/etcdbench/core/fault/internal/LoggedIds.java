package org.etcdbench.core.fault.internal;

import java.util.Set;

/**
 * The member IDs in the log of one member.
 *
 * @param name the member, as the analysis of logs names it
 * @param all its own IDs and those of its peers
 * @param identifiesCluster whether its cluster must have one of them. A member list lacks a removed
 *     member, and a lost peer may have been removed too.
 */
public record LoggedIds(String name, Set<String> all, boolean identifiesCluster) {}
