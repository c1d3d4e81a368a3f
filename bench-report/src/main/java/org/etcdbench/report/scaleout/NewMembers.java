package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.etcdbench.core.result.member.MemberTiming;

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

  /** The name of the new member at this position, from 0. */
  public String name(int index) {
    return (index < candidates.size() ? candidates.get(index).name() : Optional.<String>empty())
        .orElse("new-" + (index + 1));
  }

  /** The first new members, with the template's timings where none were given. */
  List<MemberTiming> first(int count, MemberTiming template) {
    List<MemberTiming> joining = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Candidate candidate =
          candidates.isEmpty()
              ? new Candidate(Optional.empty(), OptionalDouble.empty(), OptionalDouble.empty())
              : candidates.get(Math.min(i, candidates.size() - 1));
      joining.add(
          template
              .named(name(i))
              .withSync(candidate.syncMs().orElse(template.syncMs()))
              .withRoundTrip(candidate.roundTripMs().orElse(template.roundTripMs())));
    }
    return joining;
  }
}
