package org.etcdbench.core.diagnosis.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.SlowMembers;

/** Collects the alarms. Every member reports all of them, so each is stated once. */
public final class AlarmRules {
  private static final Map<String, Fault> FAULTS =
      Map.of("NOSPACE", Fault.QUOTA, "CORRUPT", Fault.CORRUPTION);

  /** A health check prints only the name of an alarm, without a member. */
  private static final Pattern NAME = Pattern.compile("\\b(NOSPACE|CORRUPT)\\b");

  /** The IDs of the members for which each kind was raised. */
  private final Map<String, Set<String>> raised = new TreeMap<>();

  private boolean known;

  AlarmRules() {}

  /** Adds the complete list of alarms, which may be empty. */
  public void add(List<ActiveAlarm> alarms) {
    known = true;
    alarms.forEach(alarm -> raise(alarm.kind(), alarm.memberId()));
  }

  /** Adds the alarms that etcd names in an error, and returns whether there are any. */
  public boolean addFrom(String error) {
    NAME.matcher(error).results().forEach(name -> raise(name.group(), "0"));
    AlarmText.parse(error).stream()
        .filter(alarm -> FAULTS.containsKey(alarm.kind()))
        .forEach(alarm -> raise(alarm.kind(), alarm.memberId()));
    return isNamedIn(error);
  }

  /** The ID is 0 if etcd does not know which member is affected. */
  private void raise(String kind, String id) {
    Set<String> ids = raised.computeIfAbsent(kind, first -> new LinkedHashSet<>());
    if (!id.equals("0")) {
      ids.add(id);
    }
  }

  static boolean isNamedIn(String error) {
    return NAME.matcher(error).find();
  }

  boolean known() {
    return known || !raised.isEmpty();
  }

  void check(UnaryOperator<String> nameOfId, Conclusions found) {
    raised.forEach(
        (kind, ids) -> {
          Fault fault = FAULTS.getOrDefault(kind, Fault.MEMBER_DOWN);
          List<String> names = ids.stream().map(nameOfId).sorted().toList();
          String active = "The " + kind + " alarm is active";
          if (names.isEmpty()) {
            found.add(fault.shownBy(Source.STATUS.onCluster(Signal.ALARMS, 1, active + ".")));
            return;
          }
          String sentence = active + " for " + SlowMembers.list(names) + ".";
          names.forEach(
              name -> found.add(fault.shownBy(Source.STATUS.on(name, Signal.ALARMS, 1, sentence))));
        });
  }
}
