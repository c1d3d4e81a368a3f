package org.etcdbench.core.workload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/** Assigns each request of a mix to the workload of one call. Thread-safe. */
final class MixWorkload {
  private final List<Workload> kinds;
  private final CallSelector shares;
  private final List<Call> calls;
  private final Map<Optional<String>, Turnover> turnovers = new HashMap<>();

  /** Turnovers indexed by call, to avoid a map lookup per request. */
  private final @Nullable Turnover[] ofKinds;

  MixWorkload(Scenario scenario, Mix mix, String keyPrefix, WorkerShare share) {
    this.calls = mix.calls();
    this.shares = new CallSelector(scenario, mix);
    for (Call user : calls) {
      if (user.operation().usesUpKeys()) {
        int maker = calls.indexOf(mix.maker(user));
        turnovers.put(
            user.namedKeys(),
            new Turnover(user.data().keySpace(), maker, calls.indexOf(user), share));
      }
    }
    this.ofKinds =
        calls.stream().map(call -> turnovers.get(call.namedKeys())).toArray(Turnover[]::new);
    this.kinds =
        scenario.kinds().stream()
            .map(part -> new Workload(part, keyPrefix + part.keyDirectory(), turns(part), share))
            .toList();
  }

  private boolean turns(Scenario part) {
    return turnovers.containsKey(Optional.ofNullable(part.keys()));
  }

  int size() {
    return kinds.size();
  }

  Workload kind(int kind) {
    return kinds.get(kind);
  }

  /** Returns one workload for each key set that must be prefilled. */
  List<Workload> toPrefill(Mix mix) {
    return mix.prefilled().stream().map(call -> kinds.get(calls.indexOf(call))).toList();
  }

  /** Builds a client's request for the given index. */
  Request next(Requests requests, long index, int phase) {
    int kind = shares.kindAt(index, phase);
    Turnover turnover = ofKinds[kind];
    Operation operation = calls.get(kind).operation();
    if (turnover == null || operation.coversAllKeys() || operation.needsRevision()) {
      return requests.fill(kind, index, kinds.get(kind).numberFor(index));
    }
    if (!turnover.isOf(kind)) {
      return requests.fill(kind, index, turnover.liveKeyNumber(kinds.get(kind).numberFor(index)));
    }
    long turn = turnover.next();
    return requests.fill(turnover.kindOf(turn), index, turnover.numberOf(turn));
  }
}
