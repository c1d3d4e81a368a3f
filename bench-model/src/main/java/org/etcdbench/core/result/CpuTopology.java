package org.etcdbench.core.result;

/**
 * The CPUs that a benchmark was allowed to run on, before any were given to members.
 *
 * @param cores physical cores
 * @param threads their hardware threads, which Linux calls CPUs; more than the cores with SMT
 */
public record CpuTopology(int cores, int threads) {}
