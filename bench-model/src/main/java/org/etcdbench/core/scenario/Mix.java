package org.etcdbench.core.scenario;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Several types of request in one load.
 *
 * @param calls one or more distinct calls
 * @param name the display name; null to describe the mix by its calls
 * @param inTxn true if each request is the only operation of a transaction without a comparison;
 *     otherwise null
 */
public record Mix(List<Call> calls, @Nullable String name, @Nullable Boolean inTxn) {
  /** The largest number of calls. */
  public static final int MAX_CALLS = 100;

  /** Checks that calls are distinct, and that key creations and deletions balance. */
  public Mix {
    calls = List.copyOf(calls);
    if (calls.isEmpty() || calls.size() > MAX_CALLS) {
      throw new IllegalArgumentException(
          "a mix must have 1.." + MAX_CALLS + " calls, got: " + calls.size());
    }
    inTxn = Boolean.TRUE.equals(inTxn) ? inTxn : null;
    if (inTxn != null) {
      calls.forEach(Mix::checkFitsInTxn);
    }
    Set<Call> seen = new HashSet<>();
    for (Call call : calls) {
      if (!seen.add(withUnitWeight(call))) {
        throw new IllegalArgumentException(
            "the mix has '"
                + call.label()
                + "' twice; merge the calls and add up their shares or rates");
      }
    }
    for (Call call : calls) {
      if (call.operation().usesUpKeys() && maker(calls, call).isEmpty()) {
        throw new IllegalArgumentException(
            "'"
                + call.label()
                + "' needs an equal number of '"
                + call.operation().maker().label()
                + "' calls on the same keys, or it would run out of keys to delete; set the same share or rate for both");
      }
      if (call.operation().needsDeletions() && calls.stream().noneMatch(user -> uses(call, user))) {
        throw new IllegalArgumentException(
            "'"
                + call.label()
                + "' needs an equal number of 'remove' calls on the same keys, or it would run out of keys to create; set the same share or rate for both");
      }
      if (call.operation().usesUpKeys()) {
        checkTurnoverKeysFit(call.data());
      }
    }
  }

  /** The drivers do not read a transaction's results, so they could not report a missing key. */
  private static void checkFitsInTxn(Call call) {
    boolean listsExisting = call.operation() == Operation.LIST && call.data().existing() != null;
    if (call.operation() != Operation.PUT && !listsExisting) {
      throw new IllegalArgumentException(
          "in-txn applies only to put, and to list with existing-keys, got: " + call.label());
    }
  }

  private static boolean uses(Call maker, Call user) {
    return user.operation().usesUpKeys()
        && user.operation().maker() == maker.operation()
        && user.namedKeys().equals(maker.namedKeys());
  }

  /** Returns the call that creates the keys that the given call deletes. */
  public Call maker(Call user) {
    return maker(calls, user).orElseThrow();
  }

  /** Checks that the key size fits twice the key space, which key turnover cycles through. */
  private static void checkTurnoverKeysFit(Data data) {
    var unused = data.withKeySpace(2 * data.keySpace());
  }

  private static Optional<Call> maker(List<Call> calls, Call user) {
    return calls.stream()
        .filter(
            call -> call.operation() == user.operation().maker() && call.weight() == user.weight())
        .filter(call -> call.namedKeys().equals(user.namedKeys()))
        .filter(call -> call.onlyPhase().equals(user.onlyPhase()))
        .findFirst();
  }

  private static Call withUnitWeight(Call call) {
    return new Call(
        call.operation(),
        call.consistency(),
        call.limit(),
        call.data(),
        call.keys(),
        1,
        call.phase());
  }

  /** Drops phase-specific calls, unless that would leave none. */
  Mix ofAllPhases() {
    List<Call> all = calls.stream().filter(call -> call.onlyPhase().isEmpty()).toList();
    return all.isEmpty() ? this : new Mix(all, name, inTxn);
  }

  /** Returns a call's fraction of all requests, 0..1, ignoring phases. */
  public double share(Call call) {
    return call.weight() / calls.stream().mapToDouble(Call::weight).sum();
  }

  /** Returns the name, or else the shares, such as {@code 70% range, 20% txn, 10% put}. */
  public String label() {
    return Identifiers.of(this);
  }

  /** Returns the first call of each distinct key set. */
  public List<Call> keySets() {
    return keySets(call -> true);
  }

  /** Returns one call for each key set that must be prefilled. */
  public List<Call> prefilled() {
    return keySets(call -> call.operation().needsKeys());
  }

  private List<Call> keySets(Predicate<Call> relevant) {
    List<Call> sets = new ArrayList<>();
    for (Call call : calls.stream().filter(Call::generatesKeys).filter(relevant).toList()) {
      if (sets.stream().noneMatch(set -> set.namedKeys().equals(call.namedKeys()))) {
        sets.add(call);
      }
    }
    return sets;
  }

  /** Returns a copy with each call's key and value settings transformed. */
  Mix withData(UnaryOperator<Data> change) {
    return new Mix(
        calls.stream()
            .map(
                call ->
                    new Call(
                        call.operation(),
                        call.consistency(),
                        call.limit(),
                        change.apply(call.data()),
                        call.keys(),
                        call.weight(),
                        call.phase()))
            .toList(),
        name,
        inTxn);
  }
}
