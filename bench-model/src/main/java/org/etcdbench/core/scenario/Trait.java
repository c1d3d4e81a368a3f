package org.etcdbench.core.scenario;

/** A property of an {@link Operation}. The predicates of that class define each one. */
enum Trait {
  NEEDS_KEYS,
  WRITES,
  PAGED,
  ALL_KEYS,
  OMITS_VALUES,
  PAST_REVISION,
  WATCHES,
  SEVERAL_CALLS,
  USES_UP_KEYS,
  NEEDS_DELETIONS,
  MUST_MISS,
  LEASES,
  TAKES_TURNS,
  WAITS_FOR_LEASES,
  NO_KEYS,
  NO_VALUES,
  SHARES_LEASE
}
