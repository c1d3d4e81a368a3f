package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

/** Generated evidence with a known answer. */
@QuickSystemTest
class EvidencePropertiesTest {
  private static final int CASES = 60;
  private static final List<String> HEADINGS =
      List.of(
          "ENDPOINT",
          "ID",
          "VERSION",
          "STORAGE VERSION",
          "DB SIZE",
          "IN USE",
          "PERCENTAGE NOT IN USE",
          "QUOTA",
          "IS LEADER",
          "IS LEARNER",
          "RAFT TERM",
          "RAFT INDEX",
          "RAFT APPLIED INDEX",
          "ERRORS",
          "DOWNGRADE TARGET VERSION",
          "DOWNGRADE ENABLED");

  private final Random random = new Random(70);

  /** A member of etcd 3.6. The first one is the leader. */
  private record Member(int number, long id, int sizeMb, long applied, boolean alarm) {
    String errors() {
      return alarm ? "memberID:" + Long.toUnsignedString(id) + " alarm:NOSPACE " : "";
    }

    List<String> cells() {
      String size = sizeMb + " MB";
      return List.of(
          "https://m" + number + ":2379",
          Long.toHexString(id),
          "3.6.14",
          "3.6.0",
          size,
          size,
          "0%",
          "2.1 GB",
          String.valueOf(number == 0),
          "false",
          "7",
          "90000",
          String.valueOf(applied),
          errors(),
          "",
          "false");
    }

    String json(long leader) {
      return """
          {"Endpoint":"https://m%s:2379","Status":{"header":{"cluster_id":1,"member_id":%s},"version":"3.6.14",\
          "dbSize":%s000000,"dbSizeInUse":%3$s000000,"leader":%s,"raftIndex":90000,"raftAppliedIndex":%s,"errors":[%s]}}"""
          .formatted(
              number,
              Long.toUnsignedString(id),
              sizeMb,
              Long.toUnsignedString(leader),
              applied,
              alarm ? '"' + errors() + '"' : "");
    }
  }

  /** A cluster with each of these faults on its last member. */
  private List<Member> cluster(List<String> faults) {
    int last = 2 + 2 * random.nextInt(3);
    return IntStream.rangeClosed(0, last)
        .mapToObj(
            i ->
                new Member(
                    i,
                    random.nextLong() | 1,
                    100
                        + random.nextInt(60)
                        + (i == last && faults.contains("unequal-sizes") ? 500 : 0),
                    90_000
                        - random.nextInt(100)
                        - (i == last && faults.contains("apply-lag") ? 2000L : 0),
                    i == last && faults.contains("quota")))
        .toList();
  }

  private static String table(List<Member> members, String bar, String border) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
    members.forEach(member -> rows.add(member.cells()));
    List<String> lines = new ArrayList<>();
    rows.forEach(row -> lines.add(bar + " " + String.join(" " + bar + " ", row) + " " + bar));
    lines.add(0, border);
    lines.add(2, border);
    lines.add(border);
    return String.join("\n", lines);
  }

  private static List<String> forms(List<Member> members) {
    return List.of(
        table(members, "|", "+----+----+"),
        table(members, "\u2502", "\u251c\u2500\u2500\u253c\u2500\u2500\u2524"),
        members.stream()
            .map(one -> String.join(", ", one.cells()))
            .collect(Collectors.joining("\n")),
        members.stream()
            .map(one -> one.json(members.get(0).id()))
            .collect(Collectors.joining(",", "[", "]")));
  }

  /** As it might be copied from a terminal or a ticket. */
  private String pasted(String text) {
    String indent = " ".repeat(4 * random.nextInt(2));
    String end = random.nextBoolean() ? "\n" : " \r\n";
    return (random.nextBoolean() ? "$ sudo check.sh" + end : "")
        + text.lines().map(line -> indent + line + end).collect(Collectors.joining());
  }

  @Test
  void everyFormOfAStatusGivesTheSameAnswer() throws Exception {
    for (int i = 0; i < CASES; i++) {
      List<String> faults =
          List.of("quota", "apply-lag", "unequal-sizes").stream()
              .filter(any -> random.nextBoolean())
              .toList();
      for (String form : forms(cluster(faults))) {
        assertThat(serious(diagnose(pasted(form)))).as(form).isEqualTo(faults);
      }
    }
  }

  @Test
  void aHealthyStatusThatIsCutAnywhereIsRefusedOrShowsNoFault() throws Exception {
    for (int i = 0; i < CASES; i++) {
      for (String form : forms(cluster(List.of()))) {
        String cut = form.substring(0, random.nextInt(form.length()));
        try {
          assertThat(serious(diagnose(cut))).as(cut).isEmpty();
        } catch (EvidenceException e) {
          assertThat(e).hasMessageStartingWith("f0");
        }
      }
    }
  }

  private static double value(ClusterDiagnosis diagnosis) {
    Evidence first = diagnosis.problems().get(0).evidence().get(0);
    return first.value();
  }

  @Test
  void theBucketOfADumpHoldsTheTrueP99InAnyOrderOfLines() throws Exception {
    for (int i = 0; i < CASES; i++) {
      double scaleMs = 20 + 300 * random.nextDouble();
      double[] syncsMs =
          DoubleStream.generate(() -> scaleMs * Math.exp(random.nextGaussian() / 2))
              .limit(1000)
              .sorted()
              .toArray();
      String line = "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"%s\"} %s";
      List<String> lines = new ArrayList<>(List.of(line.formatted("+Inf", "1e+03")));
      for (int boundMs = 1; boundMs <= 8192; boundMs *= 2) {
        int bound = boundMs;
        lines.add(
            line.formatted(
                boundMs / 1000.0, DoubleStream.of(syncsMs).filter(ms -> ms <= bound).count()));
      }
      Collections.shuffle(lines, random);

      double fromMs = value(diagnose(pasted(String.join("\n", lines))));

      assertThat(syncsMs[989]).isBetween(fromMs, 2 * fromMs);
    }
  }

  @Test
  void fioGivesTheSameP99InEveryUnitAndForm() throws Exception {
    for (int i = 0; i < CASES; i++) {
      long ms = 10L + random.nextInt(900);
      String text =
          "fio-3.33\nclat percentiles (usec):\n | 99.00th=[ 7]\nsync percentiles (%s):\n | 90.00th=[ 1],\n | 99.00th=[%6d], 99.50th=[999999999]";
      for (String form :
          List.of(
              String.format(Locale.ROOT, text, "msec", ms),
              String.format(Locale.ROOT, text, "usec", ms * 1000),
              String.format(Locale.ROOT, text, "nsec", ms * 1_000_000),
              "{\n\"fio version\" : \"fio-3.33\",\n\"jobs\" : [\n{\"sync\":{\"lat_ns\":{\"percentile\":{\"99.000000\":"
                  + ms
                  + "000000}}}}]}",
              "INFO: 99th percentile of fsync is " + ms + "000000 ns")) {
        assertThat(value(diagnose(pasted(form)))).as(form).isEqualTo((double) ms);
      }
    }
  }
}
