package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;

/**
 * The members that would join.
 *
 * @param candidates in the order in which they join; the last one also stands for any further
 *     member. Empty if all are like the current members.
 * @param cpus of the leader's machine; empty to take them from the result
 */
public record NewMembers(List<Candidate> candidates, OptionalDouble cpus) {
  /** Members like the current ones. */
  public static final NewMembers EQUAL = new NewMembers(List.of(), OptionalDouble.empty());

  /**
   * One new member. Empty timings default to those of the median current member.
   *
   * @param name empty to generate a numbered name
   */
  public record Candidate(
      Optional<String> name, OptionalDouble syncMs, OptionalDouble roundTripMs) {}

  public NewMembers {
    candidates = List.copyOf(candidates);
  }

  /** Creates members from lists of times. Each list's last value applies to further members. */
  public static NewMembers of(List<Double> syncMs, List<Double> roundTripMs, OptionalDouble cpus) {
    return new NewMembers(
        IntStream.range(0, Math.max(syncMs.size(), roundTripMs.size()))
            .mapToObj(i -> new Candidate(Optional.empty(), at(syncMs, i), at(roundTripMs, i)))
            .toList(),
        cpus);
  }

  /** Returns the measured members, with any round-trip times of this instance as overrides. */
  public NewMembers on(List<Candidate> measured) {
    List<Double> given =
        candidates.stream().flatMap(one -> one.roundTripMs().stream().boxed()).toList();
    return new NewMembers(
        IntStream.range(0, measured.size())
            .mapToObj(
                i ->
                    given.isEmpty()
                        ? measured.get(i)
                        : new Candidate(
                            measured.get(i).name(), measured.get(i).syncMs(), at(given, i)))
            .toList(),
        cpus);
  }

  private static OptionalDouble at(List<Double> values, int index) {
    return values.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(values.get(Math.min(index, values.size() - 1)));
  }

  /** The cluster at a larger size. */
  Quorum join(Quorum current, int members) {
    MemberTiming typical = current.typical();
    List<MemberTiming> joining = new ArrayList<>();
    for (int i = 0; i < members - current.voters(); i++) {
      Candidate candidate =
          candidates.isEmpty()
              ? new Candidate(Optional.empty(), OptionalDouble.empty(), OptionalDouble.empty())
              : candidates.get(Math.min(i, candidates.size() - 1));
      String number = "new-" + (i + 1);
      joining.add(
          typical
              .named(i < candidates.size() ? candidate.name().orElse(number) : number)
              .withSync(candidate.syncMs().orElse(typical.syncMs()))
              .withRoundTrip(candidate.roundTripMs().orElse(typical.roundTripMs())));
    }
    return current.plus(joining);
  }

  /** A sentence that states the assumed timings of the new members. */
  String assumption(Quorum current, int largest) {
    List<MemberTiming> joining =
        join(current, largest).followers().subList(current.followers().size(), largest - 1);
    return candidates.isEmpty()
        ? "New members are assumed to be like the current ones (" + times(joining) + ")."
        : "New members are assumed to have " + times(joining) + ".";
  }

  private static String times(List<MemberTiming> members) {
    return "sync "
        + list(members, MemberTiming::syncMs)
        + ", round trip "
        + list(members, MemberTiming::roundTripMs);
  }

  private static String list(List<MemberTiming> members, ToDoubleFunction<MemberTiming> ms) {
    List<String> each = members.stream().map(member -> Units.ms(ms.applyAsDouble(member))).toList();
    return String.join("/", Set.copyOf(each).size() == 1 ? each.subList(0, 1) : each) + " ms";
  }
}
