package org.etcdbench.core.kubernetes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;

/**
 * One set of keys of a load, which stands for a type of Kubernetes object.
 *
 * @param operations what the load does with it
 */
record Resource(Workload keys, Set<Operation> operations) {
  /** The page size with which an API server fills its cache. */
  private static final int PAGE_KEYS = 10_000;

  /** Below the largest response that the drivers accept. */
  private static final int PAGE_BYTES = 120 << 20;

  /** What a response adds to a key and its value, at most. */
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

  /** Whether its writes compare a revision. */
  boolean compared() {
    return operations.contains(Operation.TXN) || operations.contains(Operation.REMOVE);
  }

  boolean changes() {
    return operations.stream()
        .anyMatch(operation -> operation.makesEvent() || operation.usesUpKeys());
  }

  /** Whether it has keys before the load starts. */
  boolean prefilled() {
    return operations.stream().anyMatch(Operation::needsKeys);
  }

  Request listAll() {
    int pairBytes = keys.keys().lengthBytes() + keys.data().valueSizeBytes() + RECORD_BYTES;
    return keys.listAll(Math.min(PAGE_KEYS, PAGE_BYTES / pairBytes));
  }
}
