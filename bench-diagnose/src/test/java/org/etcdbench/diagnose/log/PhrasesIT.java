package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.core.observe.log.Phrases;
import org.etcdbench.diagnose.fault.KnownSymptoms;
import org.etcdbench.diagnose.fault.RefusedChange;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.junit.jupiter.params.ParameterizedTest;

/** Go keeps string constants in the binary, so a phrase that etcd has reworded is missing there. */
class PhrasesIT {
  /** The phrases that patch releases added after the oldest tested one of each minor version. */
  private static final Map<Integer, List<String>> ADDED_LATER =
      Map.of(
          4,
          List.of(
              "Page expected to be",
              "unsupported storage version",
              "compaction encountered error",
              "Running http and grpc server on single port",
              "serving /health false",
              "Health check error",
              "isn't a leader",
              "Failed to check current member's leadership"));

  @ParameterizedTest
  @EachEtcdVersion
  void theBinaryHasEachPhraseThatIsRecordedForItsVersion(String version) throws Exception {
    int minor = Integer.parseInt(Splitter.on('.').splitToList(version).get(1));
    String binary =
        Files.readString(EtcdForTests.version(version).path(), StandardCharsets.ISO_8859_1);

    List<String> recorded =
        Streams.concat(
                KnownSymptoms.all().stream().map(Symptom::phrases),
                Stream.of(RefusedChange.values()).map(kind -> kind.symptom().phrases()),
                Stream.of(LogMessage.values()).map(LogMessage::phrases),
                Stream.of(Routine.values()).map(Routine::phrases))
            .flatMap(phrases -> phrases.all().stream())
            .filter(phrase -> phrase.constant() && phrase.versions().include(minor))
            .map(Phrases.Phrase::text)
            .toList();
    String texts = textsThatCanContain(recorded, binary);

    assertThat(recorded)
        .isNotEmpty()
        .filteredOn(text -> !texts.contains(text))
        .isSubsetOf(ADDED_LATER.getOrDefault(minor, List.of()));
  }

  /** Drops the machine code, because searching the whole binary for each phrase is slow. */
  private static String textsThatCanContain(List<String> phrases, String binary) {
    CharMatcher used = CharMatcher.anyOf(String.join("", phrases)).precomputed();
    int shortest = phrases.stream().mapToInt(String::length).min().orElseThrow();
    StringBuilder texts = new StringBuilder();
    int start = 0;
    for (int end = 0; end <= binary.length(); end++) {
      if (end == binary.length() || !used.matches(binary.charAt(end))) {
        if (end - start >= shortest) {
          texts.append(binary, start, end).append('\0');
        }
        start = end + 1;
      }
    }
    return texts.toString();
  }
}
