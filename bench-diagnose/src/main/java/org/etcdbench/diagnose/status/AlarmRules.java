package org.etcdbench.diagnose.status;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.observe.AlarmText;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.Disarmed;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Decides which alarms are still active. Every member reports all, so each is stated once. */
public final class AlarmRules {
  private static final String CORRUPT = "CORRUPT";
  private static final Map<String, Fault> FAULTS =
      Map.of("NOSPACE", Fault.QUOTA, CORRUPT, Fault.CORRUPTION);

  /** A health check prints only the name of an alarm, without a member. */
  private static final Pattern NAME = Pattern.compile("\\b(NOSPACE|CORRUPT)\\b");

  /** The ID of an alarm for which etcd does not know the member. */
  private static final String NO_MEMBER = "0";

  private final List<Seen<Observation>> all;
  private final Members members;

  AlarmRules(Timeline timeline, Members members) {
    this.all = timeline.all(Observation.class);
    this.members = members;
  }

  static boolean isNamedIn(String error) {
    return NAME.matcher(error).find();
  }

  public static boolean isAlarm(Fault fault) {
    return FAULTS.containsValue(fault);
  }

  /** Whether a row shows that the alarm of this fault is active, or that it is not. */
  public static boolean decides(Observation row, Fault fault) {
    return row instanceof Alarms
        || statesAlarms(row)
        || named(row).stream().anyMatch(alarm -> FAULTS.get(alarm.kind()) == fault);
  }

  /** Whether an output without IDs raises an alarm, or lists the active ones. */
  static boolean isAbout(Output output) {
    return output.rows().stream().anyMatch(row -> row instanceof Alarms || !raised(row).isEmpty());
  }

  /** Whether any output states the alarms. A status has done so since etcd 3.4. */
  boolean known() {
    return all.stream()
        .map(Seen::what)
        .anyMatch(row -> row instanceof Alarms || statesAlarms(row) || !raised(row).isEmpty());
  }

  private static boolean statesAlarms(Observation row) {
    return row instanceof Status status && status.state().appliedIndex() != null;
  }

  private static List<ActiveAlarm> raised(Observation row) {
    if (row instanceof Alarms alarms) {
      return alarms.active();
    }
    String error = "";
    if (row instanceof Status status) {
      error = status.state().errors();
    } else if (row instanceof Failure failure) {
      error = failure.error();
    }
    return Stream.concat(
            NAME.matcher(error).results().map(name -> new ActiveAlarm(NO_MEMBER, name.group())),
            AlarmText.parse(error).stream().filter(alarm -> FAULTS.containsKey(alarm.kind())))
        .toList();
  }

  /** The members whose alarms a row raises or clears. */
  static Stream<String> memberIds(Observation row) {
    return named(row).stream().map(ActiveAlarm::memberId).filter(id -> !id.equals(NO_MEMBER));
  }

  private static List<ActiveAlarm> named(Observation row) {
    return row instanceof Disarmed disarmed ? List.of(disarmed.alarm()) : raised(row);
  }

  private static boolean raises(Observation row, String kind) {
    return raised(row).stream().anyMatch(alarm -> alarm.kind().equals(kind));
  }

  /**
   * Reports the active alarms and the cleared ones, and returns whether any is active.
   *
   * @param dataVerified whether a comparison of hashes after that moment found equal data
   */
  boolean check(Predicate<Timeline.Moment> dataVerified, Conclusions found) {
    Set<String> kinds = new TreeSet<>();
    all.forEach(one -> raised(one.what()).forEach(alarm -> kinds.add(alarm.kind())));
    boolean anyActive = false;
    for (String kind : kinds) {
      List<Seen<Observation>> raises =
          all.stream().filter(one -> raises(one.what(), kind)).toList();
      List<Seen<Observation>> clears = clears(kind, raises);
      List<Seen<Observation>> active =
          raises.stream()
              .filter(raise -> clears.stream().noneMatch(clear -> ends(clear, raise)))
              .toList();
      if (active.isEmpty()) {
        cleared(kind, dataVerified.test(raises.get(raises.size() - 1).when()), found);
      } else {
        anyActive = true;
        report(kind, active, found);
        Seen<Observation> last = active.get(active.size() - 1);
        if (clears.stream().anyMatch(clear -> isUnordered(clear, last))) {
          found.unordered("the " + kind + " alarm");
        }
      }
    }
    return anyActive;
  }

  /** The latest observations of each type and cluster ID that show the absence of this alarm. */
  private List<Seen<Observation>> clears(String kind, List<Seen<Observation>> raises) {
    Set<Integer> raising =
        raises.stream().map(one -> one.when().number()).collect(Collectors.toSet());
    Map<List<Object>, List<Seen<Observation>>> byType =
        all.stream()
            .filter(one -> !raising.contains(one.when().number()))
            .filter(
                one ->
                    one.what() instanceof Disarmed disarmed
                        ? disarmed.alarm().kind().equals(kind)
                        : one.what() instanceof Alarms
                            || one.what() instanceof HealthPass
                            || statesAlarms(one.what()))
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.what().getClass(), members.clusterAt(one))));
    return byType.values().stream().flatMap(same -> Timeline.latest(same).stream()).toList();
  }

  /** Before 3.5, etcdctl's health check ignores alarms, so it ends only one that it reported. */
  private boolean ends(Seen<Observation> clear, Seen<Observation> raise) {
    return (!(clear.what() instanceof HealthPass) || raise.what() instanceof Failure)
        && isBefore(raise, clear)
        && !Members.differ(members.clusterAt(raise), members.clusterAt(clear));
  }

  private static boolean isUnordered(Seen<Observation> clear, Seen<Observation> raise) {
    return !(clear.what() instanceof HealthPass)
        && !isBefore(clear, raise)
        && !isBefore(raise, clear);
  }

  /** Alarms are entries of the raft log, so the applied indexes of any two members order them. */
  private static boolean isBefore(Seen<Observation> one, Seen<Observation> other) {
    if (one.what() instanceof Status first
        && other.what() instanceof Status second
        && !one.when().isRoundsBefore(other.when())
        && !other.when().isRoundsBefore(one.when())
        && one.when().context().restores() == other.when().context().restores()
        && Objects.equals(first.clusterId(), second.clusterId())
        && first.state().reachedIndex() != second.state().reachedIndex()) {
      return first.state().reachedIndex() < second.state().reachedIndex();
    }
    return one.when().isBefore(other.when());
  }

  private void report(String kind, List<Seen<Observation>> active, Conclusions found) {
    Fault fault = FAULTS.getOrDefault(kind, Fault.MEMBER_DOWN);
    List<String> names =
        active.stream()
            .flatMap(one -> raised(one.what()).stream())
            .filter(alarm -> alarm.kind().equals(kind) && !alarm.memberId().equals(NO_MEMBER))
            .map(ActiveAlarm::memberId)
            .distinct()
            .map(this::nameOf)
            .sorted()
            .toList();
    String start = "The " + kind + " alarm is active";
    if (names.isEmpty()) {
      found.add(Problem.of(fault, Source.STATUS.onCluster(Signal.ALARMS, 1, start + ".")));
      return;
    }
    String sentence = start + " for " + Words.list(names) + ".";
    names.forEach(
        name -> found.add(Problem.of(fault, Source.STATUS.on(name, Signal.ALARMS, 1, sentence))));
  }

  private String nameOf(String id) {
    return members
        .withId(id)
        .map(member -> member.listedName().orElse(member.name()))
        .orElse("member " + id);
  }

  /** Disarming repairs nothing, so data that differed may still differ. */
  private static void cleared(String kind, boolean dataVerified, Conclusions found) {
    Problem problem =
        Problem.of(
            FAULTS.getOrDefault(kind, Fault.MEMBER_DOWN),
            Source.STATUS.onCluster(
                Signal.ALARMS, 0, "The " + kind + " alarm was active, and has been cleared."));
    if (kind.equals(CORRUPT) && !dataVerified) {
      found.add(HashRules.suspicion(problem));
    } else {
      found.ended(problem);
    }
  }
}
