package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files of a random incident, whose terms and indexes put them in order, with the answer. */
final class GeneratedEvidence {
  private static final List<String> HEADINGS =
      List.of(
          "ENDPOINT",
          "ID",
          "VERSION",
          "DB SIZE",
          "IS LEADER",
          "IS LEARNER",
          "RAFT TERM",
          "RAFT INDEX",
          "RAFT APPLIED INDEX",
          "ERRORS");

  private final Random random;
  private final List<Long> ids;
  private final List<String> files = new ArrayList<>();
  private final Set<String> codes = new TreeSet<>();
  private int term = 2;
  private int leader;
  private long index = 1000;

  /**
   * The state of the cluster at one time.
   *
   * @param down the member that does not respond; beyond the last if all do
   * @param large the same for a large database
   */
  private record State(int down, int large, boolean alarm) {}

  GeneratedEvidence(Random random) {
    this.random = random;
    this.ids = random.longs(3 + 2L * random.nextInt(2), 1L << 61, Long.MAX_VALUE).boxed().toList();
    State state = addState();
    for (int more = random.nextInt(4); more > 0; more--) {
      state = addState();
    }
    expect(state.down() < ids.size(), "member-down");
    expect(state.large() < ids.size() && state.large() != state.down(), "unequal-sizes");
    expect(state.alarm(), "quota");
    files.add(memberList());
    if (random.nextBoolean()) {
      int slow = random.nextInt(2 * ids.size());
      IntStream.range(0, ids.size()).forEach(member -> files.add(log(member, member == slow)));
      expect(slow < ids.size(), "slow-disk");
    }
    Collections.shuffle(files, random);
  }

  List<String> files() {
    return files;
  }

  /** The codes of the problems that are more than notes. */
  Set<String> codes() {
    return codes;
  }

  private void expect(boolean present, String code) {
    if (present) {
      codes.add(code);
    }
  }

  private State addState() {
    State state =
        new State(
            random.nextInt(2 * ids.size()), random.nextInt(3 * ids.size()), random.nextInt(3) == 0);
    index += 1 + random.nextInt(50_000);
    if (state.down() == leader) {
      term++;
      leader = (leader + 1) % ids.size();
    }
    List<Integer> up = new ArrayList<>(IntStream.range(0, ids.size()).boxed().toList());
    Collections.shuffle(up, random);
    String prompt = random.nextBoolean() ? "$ etcdctl endpoint status --cluster\n" : "";
    String failure =
        up.remove((Integer) state.down())
            ? "Failed to get the status of endpoint "
                + url(state.down())
                + " (context deadline exceeded)\n"
            : "";
    files.add(prompt + failure + status(up, state));
    return state;
  }

  private String status(List<Integer> up, State state) {
    String errors = state.alarm() ? "memberID:" + ids.get(0) + " alarm:NOSPACE " : "";
    IntFunction<Integer> sizeMb = member -> member == state.large() ? 900 : 50;
    Stream<List<String>> rows =
        up.stream()
            .map(
                member ->
                    Stream.of(
                            url(member),
                            hex(member),
                            "3.5.30",
                            sizeMb.apply(member) + " MB",
                            member == leader,
                            false,
                            term,
                            index,
                            index,
                            errors)
                        .map(String::valueOf)
                        .toList());
    return switch (random.nextInt(3)) {
      case 0 -> rows.map(row -> String.join(", ", row) + "\n").collect(Collectors.joining());
      case 1 ->
          Stream.concat(Stream.of(HEADINGS), rows)
              .map(row -> "| " + String.join(" | ", row) + " |\n")
              .collect(Collectors.joining("", "+--+\n", "+--+\n"));
      default ->
          up.stream()
              .map(
                  member ->
                      """
                      {"Endpoint":"%s","Status":{"header":{"cluster_id":1,"member_id":%s},"version":"3.5.30",\
                      "dbSize":%s000000,"leader":%s,"raftTerm":%s,"raftIndex":%s,"raftAppliedIndex":%6$s,"errors":[%s]}}"""
                          .formatted(
                              url(member),
                              ids.get(member),
                              sizeMb.apply(member),
                              ids.get(leader),
                              term,
                              index,
                              state.alarm() ? '"' + errors + '"' : ""))
              .collect(Collectors.joining(random.nextBoolean() ? "," : ",\n  ", "[", "]\n"));
    };
  }

  private String memberList() {
    return IntStream.range(0, ids.size())
        .mapToObj(
            member ->
                "%s, started, m%s, https://m%2$s:2380, %s, false\n"
                    .formatted(hex(member), member, url(member)))
        .collect(Collectors.joining());
  }

  private String log(int member, boolean slow) {
    String line =
        "{\"level\":\"%s\",\"ts\":\"2026-02-03T10:0%s:00.%sZ\",\"caller\":\"wal/wal.go:1\",\"msg\":\"%s\",\"took\":\"2s\",\"local-member-id\":\"%s\"}\n";
    return IntStream.range(0, 4)
        .mapToObj(
            minute ->
                line.formatted(
                    slow ? "warn" : "info",
                    minute,
                    100 + random.nextInt(900),
                    slow ? "slow fdatasync" : "created a new WAL segment",
                    hex(member)))
        .collect(Collectors.joining());
  }

  private static String url(int member) {
    return "https://m" + member + ":2379";
  }

  private String hex(int member) {
    return Long.toHexString(ids.get(member));
  }
}
