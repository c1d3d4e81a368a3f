package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.DiagnoseCommandTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The findings do not depend on how the evidence is packed. */
@QuickSystemTest
class DiagnosePropertiesTest {
  private static final int CASES = Integer.getInteger("cases", 25);

  private static final List<String> UNRELATED =
      List.of(
          "",
          "I0203 10:00:00.000001 1 controller.go:12] etcd is healthy: true\n".repeat(30),
          "| ID | NAME |\n| 1 | a | b |\n",
          "apiVersion: v1\nkind: Pod\nmetadata:\n  name: etcd-0\n",
          "{\n  \"items\": [\n    {\"status\": {\"health\": \"ok\"}},\n",
          "$ kubectl get nodes\nNAME     STATUS\nnode-1   Ready\n",
          "Thanks, we tried that: 3, 5 or 7 members make no difference.\n");

  private final Random random = new Random(98);

  @TempDir private Path directory;

  /** A log's member is named after its file, so only the members of the status are compared. */
  private static List<String> findings(String... inputs) throws IOException {
    JsonNode json = json(inputs);
    assertThat(json.path("notChecked").findValuesAsText("what"))
        .noneMatch(what -> what.contains("order"));
    return Stream.concat(
            DiagnoseEvidenceTest.findings(json).stream()
                .map(one -> one.replaceFirst("(?<=slow-disk) .*", "")),
            Stream.of(json.path("quorum").toString()))
        .toList();
  }

  private String write(String name, byte[] content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, content).toString();
  }

  private Map<String, List<String>> packings(String name, List<String> texts) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    List<String> separate = new ArrayList<>();
    for (String text : texts) {
      String file = "file-" + files.size();
      files.put(file, text.getBytes(StandardCharsets.UTF_8));
      separate.add(write(name + "/" + file, text.getBytes(StandardCharsets.UTF_8)));
    }
    return Map.of(
        "separate", separate,
        "joined",
            List.of(write(name + ".txt", String.join("", texts).getBytes(StandardCharsets.UTF_8))),
        "directory", List.of(directory.resolve(name).toString()),
        "tar", List.of(write(name + ".tgz", Archives.tarGz(files))),
        "zip", List.of(write(name + ".zip", Archives.zip(files))));
  }

  private List<String> withNoise(List<String> texts) {
    List<String> noisy = new ArrayList<>(texts);
    for (int i = 0; i < 3; i++) {
      noisy.add(random.nextInt(noisy.size() + 1), UNRELATED.get(random.nextInt(UNRELATED.size())));
    }
    noisy.add(random.nextInt(noisy.size() + 1), texts.get(random.nextInt(texts.size())));
    return noisy;
  }

  @Test
  void everyPackingGivesTheLatestStateAlsoWithUnrelatedTextAndARepeatedFile() throws IOException {
    for (int i = 0; i < CASES; i++) {
      GeneratedEvidence evidence = new GeneratedEvidence(random);
      Map<String, List<String>> plain = packings("plain-" + i, evidence.files());
      List<String> expected = findings(directory.resolve("plain-" + i).toString());

      assertThat(expected)
          .as("%s", evidence.files())
          .filteredOn(one -> one.matches("(?:critical|warning) .*"))
          .map(one -> one.split(" ", -1)[1])
          .containsExactlyInAnyOrderElementsOf(evidence.codes());
      List<String> noisy = withNoise(evidence.files());
      for (Map<String, List<String>> packings : List.of(plain, packings("noisy-" + i, noisy))) {
        for (Map.Entry<String, List<String>> packing : packings.entrySet()) {
          assertThat(findings(packing.getValue().toArray(String[]::new)))
              .as(
                  "%s of%n%s",
                  packing.getKey(),
                  String.join("", packings.equals(plain) ? evidence.files() : noisy))
              .isEqualTo(expected);
        }
      }
    }
  }
}
