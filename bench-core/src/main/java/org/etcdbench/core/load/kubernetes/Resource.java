package org.etcdbench.core.load.kubernetes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;

/** A key set that represents one type of Kubernetes object, and the load's operations on it. */
record Resource(Workload keys, Set<Operation> operations) {
  /** The page size with which an API server fills its cache. */
  private static final int PAGE_KEYS = 10_000;

  /** Below the largest response that the drivers accept. */
  private static final int PAGE_BYTES = 120 << 20;

  /** An upper bound on the response overhead per key-value pair. */
  private static final int RECORD_BYTES = 64;

  static List<Resource> of(Workload load) {
    return load.eachKind().stream()
        .collect(
            Collectors.groupingBy(
                kind -> kind.keys().prefix(), LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(
            kinds ->
                new Resource(
                    kinds.get(0),
                    kinds.stream().map(Workload::operation).collect(Collectors.toSet())))
        .toList();
  }

  String prefix() {
    return keys.keys().prefix();
  }

  /** API servers cache, watch and list everything except events. */
  boolean cached() {
    return operations.stream().noneMatch(Operation::sharesLease);
  }

  /** Whether writes to this resource are conditional on a revision. */
  boolean compared() {
    return operations.contains(Operation.TXN) || operations.contains(Operation.REMOVE);
  }

  boolean changes() {
    return operations.stream()
        .anyMatch(operation -> operation.makesEvent() || operation.usesUpKeys());
  }

  /** Whether the resource has keys before the load starts. */
  boolean prefilled() {
    return operations.stream().anyMatch(Operation::needsKeys);
  }

  Request listAll() {
    int pairBytes = keys.keys().lengthBytes() + keys.data().valueSizeBytes() + RECORD_BYTES;
    return keys.listAll(Math.min(PAGE_KEYS, PAGE_BYTES / pairBytes));
  }
}
