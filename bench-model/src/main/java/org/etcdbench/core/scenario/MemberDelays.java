package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A delay for each managed member.
 *
 * @param entries a later entry overrides an earlier one
 */
public record MemberDelays(List<Entry> entries) {
  /** No delay for any member. */
  public static final MemberDelays NONE = new MemberDelays(List.of());

  /** Normalizes a list of only zero delays to an empty list. */
  public MemberDelays {
    entries =
        entries.stream().allMatch(entry -> entry.delay().isZero())
            ? List.of()
            : List.copyOf(entries);
  }

  /**
   * A delay for the members m{@code first} to m{@code last}.
   *
   * @param last {@link Integer#MAX_VALUE} with a {@code first} of 1 includes all members
   */
  public record Entry(int first, int last, Duration delay) {
    /** Members cannot hold an election within the default timeout if a sync takes longer. */
    private static final Duration LONGEST = Duration.ofMillis(500);

    private static final Pattern NAMED =
        Pattern.compile("[mM]([1-9]\\d{0,2})(?: *- *[mM]?([1-9]\\d{0,2}))? *= *(.*)");

    /**
     * Reads {@code 2ms}, {@code m4=28ms} or {@code m4-m7=28ms}.
     *
     * @throws IllegalArgumentException if the text is none of these
     */
    public static Entry parse(String text) {
      Matcher named = NAMED.matcher(text);
      if (!named.matches()) {
        if (text.contains("=") || text.startsWith("m")) {
          throw new IllegalArgumentException(
              "write a delay for all members, for one or for a range, as in 2ms, m4=28ms or m4-m7=28ms, got: '"
                  + text
                  + "'");
        }
        return new Entry(1, Integer.MAX_VALUE, delay(text));
      }
      int first = Integer.parseInt(named.group(1));
      int last = named.group(2) == null ? first : Integer.parseInt(named.group(2));
      if (last < first) {
        throw new IllegalArgumentException("a range of members must ascend, got: '" + text + "'");
      }
      return new Entry(first, last, delay(named.group(3)));
    }

    private static Duration delay(String text) {
      Duration delay = PeerDelay.parseTime(text);
      if (delay.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException(
            "a delay must be <= " + PeerDelay.formatTime(LONGEST) + ", got: '" + text + "'");
      }
      return delay;
    }

    /** Returns whether this entry applies to every member. */
    public boolean forAll() {
      return last == Integer.MAX_VALUE;
    }

    private String label() {
      String members = forAll() ? "" : "m" + first + (last > first ? "-m" + last : "") + "=";
      return members + PeerDelay.formatTime(delay);
    }
  }

  /**
   * The delay of a member.
   *
   * @param number 1 for m1
   */
  public Duration of(int number) {
    // An all-members delay is the default, regardless of its position in the list.
    return entries.stream()
        .sorted(Comparator.comparing(entry -> !entry.forAll()))
        .filter(entry -> entry.first() <= number && number <= entry.last())
        .reduce((earlier, later) -> later)
        .map(Entry::delay)
        .orElse(Duration.ZERO);
  }

  /** The longest delay of any entry. */
  public Duration longest() {
    return entries.stream().map(Entry::delay).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  /** Whether no member is delayed. */
  public boolean none() {
    return longest().isZero();
  }

  /** The entries as they are written after {@code -p}. */
  public String label() {
    return entries.stream().map(Entry::label).collect(Collectors.joining(","));
  }
}
