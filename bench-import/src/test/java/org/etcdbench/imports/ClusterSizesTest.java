package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.etcdbench.imports.Fixtures.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSizesTest {
  private static final String PUT = "$ benchmark --clients=100 put\n";

  private static List<ImportedFile> read(List<Map.Entry<String, String>> files, String... settings)
      throws ImportException {
    return new Importer(GivenKeys.parse(List.of(settings)), null).read(files);
  }

  private static List<Map.Entry<String, String>> threeAndSeven(String three, String seven) {
    return List.of(
        Map.entry(three, Fixtures.text("brought/three-and-seven/3-nodes.txt")),
        Map.entry(seven, Fixtures.text("brought/three-and-seven/7-nodes.txt")));
  }

  private static String tests(List<ScenarioResult> rows) {
    return rows.stream()
        .map(
            row ->
                row.scenario().members()
                    + row.key(ScenarioKey.VARIANT).map(variant -> " " + variant).orElse("")
                    + (row.runCount() > 1 ? " x" + row.runCount() : ""))
        .collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put_7node.log              | 7
          results.7-members.txt      | 7
          nodes7                     | 7
          cluster_size=5             | 5
          threeNodes                 | 3
          single-node                | 1
          7个节点                    | 7
          节点数：11                 | 11
          etcd-3.5-3-nodes-2         | 3
          2-7-nodes                  | 7
          threads=16 nodes=3         | 3
          clients-8-nodes-3          | 3
          nodes-3-clients-8          | 3
          64-clients-3-nodes-2       | 3
          Test 1: 5 members          | 5
          3 vs 7 nodes               | 3 7
          3-5-7-nodes                | 3 5 7
          members: 3, 5, 7           | 3 5 7
          node-2                     | ''
          server3                    | ''
          Writes to one node         | ''
          节点1                      | ''
          all-members-8              | ''
          Members: 64 clients        | ''
          50-node Kubernetes cluster | ''
          500 nodes                  | ''
          """)
  void findsSizesButNotHostsOrOtherCounts(String text, String sizes) {
    assertThat(SizeWords.in(text).stream().map(String::valueOf).collect(Collectors.joining(" ")))
        .isEqualTo(sizes);
  }

  @ParameterizedTest
  @CsvSource({
    "3-nodes.txt, 7-nodes.txt",
    "members=3/put.txt, members=7/put.txt",
    "5-node-lab/3-nodes/put.txt, 5-node-lab/put-7-nodes.txt"
  })
  void theNearestNameGivesTheSize(String three, String seven) throws ImportException {
    List<ImportedFile> files = read(threeAndSeven(three, seven));

    assertThat(tests(Fixtures.result(files).scenarios())).isEqualTo("3; 7");
    assertThat(files).flatMap(ImportedFile::sizes).map(StatedSize::members).containsExactly(3, 7);
    assertThat(Summary.of(Fixtures.result(files)).answer()).contains("30%");
  }

  @Test
  void sizesAreComparedIfTheLargerClusterWasTestedThroughTheSameEndpoints() throws ImportException {
    String command = "benchmark --endpoints=a,b,c --clients=100 put\n";
    List<ImportedFile> files =
        read(
            List.of(
                Map.entry("3-nodes", command + output(4000)),
                Map.entry("7-nodes", command + output(3000))));

    assertThat(Summary.of(Fixtures.result(files)).answer()).contains("25%");
  }

  @Test
  void aNameGivesTheSizeOfATableUnlessTheTableHasOne() throws ImportException {
    assertThat(tests(Fixtures.read("7-nodes.csv", "op,qps\nput,5\n").rows())).isEqualTo("7");
    assertThat(tests(Fixtures.read("7-nodes.csv", "nodes,op,qps\n3,put,5\n").rows()))
        .isEqualTo("3");
  }

  @Test
  void variantsAndRunsHaveTheSameNameAtEachSize() throws ImportException {
    List<Map.Entry<String, String>> files = new ArrayList<>();
    for (String name :
        List.of("3-nodes-old-1", "3-nodes-old-2", "3-nodes-new", "7Nodes_old", "7-nodes-new")) {
      files.add(Map.entry(name, PUT + output(4000 + 100 * files.size())));
    }

    assertThat(tests(Fixtures.result(read(files)).scenarios()))
        .isEqualTo("3 old x2; 3 new; 7 old; 7 new");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "## %d nodes",
        "> %d个节点",
        "%d-node cluster",
        "%d members\n~~~~~~~~~",
        "threads=16 members=%d",
        "%d nodes:\nWrites:",
        "## %d nodes\n# writes"
      })
  void aTitleGivesTheSizeOfAnOutput(String title) throws ImportException {
    String text =
        title.formatted(3)
            + "\n"
            + PUT
            + output(4000)
            + title.formatted(11)
            + "\n"
            + PUT
            + output(3000);

    assertThat(tests(Fixtures.read("5-nodes.txt", text).rows())).isEqualTo("3; 11");
    assertThatThrownBy(() -> Fixtures.read("f", text, "members=3"))
        .hasMessageContainingAll("11 members", "members=3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Running on a new cluster with %d nodes...", "## %d nodes\n## Writes"})
  void outputsAfterMentionsOfDifferentSizesDoNotShareOne(String mention) throws ImportException {
    String first = mention.formatted(3) + "\n" + PUT + output(4000);
    String text = first + mention.formatted(7) + "\n" + PUT + output(3000);

    assertThatThrownBy(() -> Fixtures.read("f", text, "members=3")).hasMessageContaining("7");
    assertThatThrownBy(() -> Fixtures.read("3-nodes", text)).hasMessageContaining("7");
    assertThat(tests(Fixtures.read("f", first, "members=5").rows())).isEqualTo("5");
  }

  @Test
  void aSizeDoesNotReplaceTheTitleAboveIt() throws ImportException {
    String text = "Old:\n3 nodes\n" + PUT + output(4000) + "New:\n3 nodes\n" + PUT + output(3000);

    assertThat(tests(Fixtures.read("f", text).rows())).isEqualTo("3 Old; 3 New");
  }

  @ParameterizedTest
  @CsvSource({
    "3-nodes.txt, 7-nodes.txt, members=3, 7-nodes.txt",
    "3-nodes.txt, 7-nodes.txt, members=7, 3-nodes.txt",
    "a.txt, b.txt, members=3, b.txt",
    "3-nodes.txt, 5-nodes.txt, conns=20, 5-nodes.txt",
    "3-nodes.txt, 3-vs-7-nodes.txt, conns=20, 3-vs-7-nodes.txt"
  })
  void refusesASizeThatANameOrTheEndpointsContradict(
      String three, String seven, String setting, String refused) {
    assertThatThrownBy(() -> read(threeAndSeven(three, seven), setting))
        .isInstanceOf(ImportException.class)
        .hasMessageStartingWith(refused);
  }

  @Test
  void differentEndpointsGiveNoSizeButCastDoubtOnASharedOne() throws ImportException {
    List<Map.Entry<String, String>> files = threeAndSeven("a.txt", "b.txt");

    assertThatThrownBy(() -> read(files)).hasMessageNotContaining("-p members");
    assertThat(read(files, "members=7"))
        .flatMap(ImportedFile::warnings)
        .anyMatch(warning -> warning.contains("3 and 7 endpoints"));
  }

  @Test
  void theEndpointsOfACommandDoNotBoundTheSizesInItsTable() throws ImportException {
    String text = "benchmark --endpoints=a,b,c,d,e put\n\n|nodes|qps|\n|-|-|\n|3|9|\n|5|8|\n";

    assertThat(tests(Fixtures.read("f", text).rows())).isEqualTo("3; 5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "op,QPS (3 nodes),QPS (11 nodes)\nput,9,8",
        "cluster,op,qps\n3 nodes,put,9\n11 nodes,put,8",
        "3 nodes\nop,qps\nput,9\n11 nodes\nop,qps\nput,8",
        "3 nodes\n~~~~~~~\n\nop,qps\n------\nput,9\n\n11 nodes\n~~~~~~~~\n\nop,qps\n------\nput,8"
      })
  void readsSizesAboveNineInEveryLayout(String table) throws ImportException {
    assertThat(tests(Fixtures.read("f", table).rows())).isEqualTo("3; 11");
  }
}
