package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogSource;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same slow list gives the same result in every format and wrapper. */
class LogFormatsTest {
  private static final String JSON = Lines.largeList(5, "1.5s");
  private static final String SENTENCE =
      "read-only range request "
          + Lines.quoted(Lines.LIST)
          + " with result \"range_response_count:2849 size:13000000\" took too long (1.5s) to execute";
  private static final String TEXT = "2025-03-05 10:00:05.000000 W | etcdserver: " + SENTENCE;
  private static final String TIME = "2025-03-05T10:00:05.000000000Z";

  static Stream<Arguments> wrapped() {
    return Stream.of(JSON, TEXT)
        .flatMap(
            line ->
                Stream.of(
                    Arguments.of("m1", line),
                    Arguments.of("m1", "    > " + line + "\r\n\r\n"),
                    Arguments.of("m1", "\u001b[33m" + line + "\u001b[0m"),
                    Arguments.of("m1", "etcd.log:17:" + line),
                    Arguments.of("cp1", "Mar 05 10:00:05 cp1 etcd[9]: " + line),
                    Arguments.of("cp1", "Mar  5 10:00:05 cp1 etcd: " + line),
                    Arguments.of("cp1", "2025-03-05T11:00:05+0100 cp1 k3s[9]: " + line),
                    Arguments.of("cp1", "Wed 2025-03-05 10:00:05 UTC cp1 etcd[9]: " + line),
                    Arguments.of("cp1", "[  812.5] cp1 etcd[9]: " + line),
                    Arguments.of(
                        "cp1",
                        "{ \"_HOSTNAME\" : \"cp1\", \"MESSAGE\" : " + Lines.quoted(line) + " }"),
                    Arguments.of("etcd-cp1", "[pod/etcd-cp1/etcd] " + TIME + " " + line),
                    Arguments.of("etcd-1", "etcd-1   | " + line),
                    Arguments.of("m1", TIME + " stderr F " + line),
                    Arguments.of(
                        "m1",
                        TIME
                            + " stderr P "
                            + line.substring(0, 90)
                            + "\n"
                            + TIME
                            + " stdout F other\n"
                            + TIME
                            + " stderr F "
                            + line.substring(90)),
                    Arguments.of(
                        "m1",
                        "{\"log\":"
                            + Lines.quoted(line + "\n")
                            + ",\"stream\":\"stderr\",\"time\":\""
                            + TIME
                            + "\"}")));
  }

  static Stream<Arguments> otherFormats() {
    return Stream.of(
        Arguments.of("cp1", "Mar 05 10:00:05 cp1 etcd[9]: " + SENTENCE),
        Arguments.of("cp1", "3月 05 10:00:05 cp1 etcd[9]: " + SENTENCE),
        Arguments.of(
            "m1",
            "2025-03-05T10:00:05.000Z\twarn\ttxn/util.go:93\tapply request took too long\t{"
                + JSON.substring(JSON.indexOf("\"took\""))),
        Arguments.of(
            "m1",
            JSON.replace("\"2025-03-05T10:00:05Z\"", "1741168805.0").replace("\"1.5s\"", "1.5")),
        Arguments.of("m1", JSON.replace("10:00:05Z", "18:00:05.000+0800")),
        Arguments.of("m1", JSON.replace("\\\"", "\"")),
        Arguments.of("m1", JSON.substring(0, JSON.length() - 1)));
  }

  @ParameterizedTest
  @MethodSource({"wrapped", "otherFormats"})
  void readsTheSlowListAndItsMember(String member, String log) throws Exception {
    LogAnalysis logs = Lines.analyze(log);

    assertThat(logs.count(LogCount.SLOW_APPLIES)).isEqualTo(1);
    assertThat(logs.requests().worst())
        .extracting(
            SlowRequest::member,
            SlowRequest::prefix,
            SlowRequest::at,
            SlowRequest::took,
            SlowRequest::keys,
            SlowRequest::bytes)
        .containsExactly(
            tuple(
                member,
                "/registry/pods/",
                Lines.at(5),
                Duration.ofMillis(1500),
                2849L,
                13_000_000L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM"})
  void readsUtf16WithAByteOrderMark(String charset) throws Exception {
    assertThat(Lines.analyze(JSON.getBytes(Charset.forName(charset))))
        .isEqualTo(Lines.analyze(JSON));
  }

  @Test
  void readsALogWithRunsOfNulsAndAnInvalidByte() throws Exception {
    String log = "\0".repeat(99) + JSON + "\n\u00ff\n" + "\0".repeat(4096) + JSON;

    LogAnalysis logs = Lines.analyze(log.getBytes(StandardCharsets.ISO_8859_1));

    assertThat(logs.count(LogCount.SLOW_APPLIES)).isEqualTo(2);
  }

  @Test
  void joinsTheLinesThatDockerSplit() throws Exception {
    String line =
        Lines.write(
                5,
                "1s",
                "txn:<success:<" + "request_put:<key:\"/a/b\" value_size:10 > ".repeat(600) + ">>")
            + "\n";

    LogAnalysis logs =
        Lines.analyze(
            "{\"log\":" + Lines.quoted(line.substring(0, 16_384)) + "}",
            "{\"log\":" + Lines.quoted(line.substring(16_384)) + "}");

    assertThat(logs.requests().worst()).extracting(SlowRequest::keys).containsExactly(600L);
    assertThat(logs.unknownLines() + logs.cutLines()).isZero();
  }

  @Test
  void readsConcatenatedGzipAndReportsWhereItIsTruncated() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int part = 0; part < 2; part++) {
      try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
        gzip.write(Lines.log(JSON, ""));
      }
    }

    assertThat(Lines.analyze(bytes.toByteArray()).count(LogCount.SLOW_APPLIES)).isEqualTo(2);
    assertThat(
            Lines.analyze(Arrays.copyOf(bytes.toByteArray(), bytes.size() - 40))
                .sources()
                .get(0)
                .failure())
        .contains("truncated");
  }

  @Test
  void aLineCutAnywhereHasNoWrongFigure() throws Exception {
    String stats = Lines.stats(5, "1.5s", "Range", Lines.LIST, 2849, 13_000_000);
    for (String line : List.of(JSON, TEXT, stats)) {
      for (int end = 1; end < line.length(); end++) {
        LogAnalysis logs = Lines.analyze(Lines.sync(99, "1s"), line.substring(0, end));
        for (SlowRequest request : logs.requests().worst()) {
          assertThat(request.keys()).isIn(null, 2849L);
          assertThat(request.bytes()).isIn(null, 13_000_000L);
          assertThat(request.took()).isIn(null, Duration.ofMillis(1500));
        }
      }
    }
  }

  @Test
  void aLineBeyondTheLimitIsReadInPart() throws Exception {
    LogAnalysis logs =
        Lines.analyze(Lines.read(5, "1s", "key:\"" + "k".repeat(3 << 20) + "\"", ""), JSON);

    assertThat(logs.count(LogCount.SLOW_APPLIES)).isEqualTo(2);
    assertThat(logs.cutLines()).isEqualTo(1);
  }

  @Test
  void countsTheLinesOfOtherProgramsAndNotTheirEvents() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            "-- Logs begin at Mon 2021-03-01 06:00:11 UTC, end at Fri 2021-03-05 10:20:00 UTC. --",
            "Mar 05 10:00:05 cp1 etcd[9]: sync duration of 1.2s, expected less than 1s",
            "Mar 05 10:00:06 cp1 k3s[9]: E0305 10:00:06.1 9 kubelet.go:1] apply request took too long: etcdserver: leader changed",
            "{\"level\":\"warn\",\"ts\":\"2021-03-05T10:00:07Z\",\"logger\":\"etcd-client\",\"caller\":\"v3/retry_interceptor.go:62\",\"msg\":\"retrying\",\"error\":\"database space exceeded\"}");

    assertThat(logs.sources()).containsExactly(new LogSource("m1", 3, 2, 3L, 0, null));
    assertThat(logs.members().get(0).counts()).isEqualTo(Map.of(LogCount.SLOW_SYNCS, 1L));
    assertThat(logs.timeline())
        .extracting(LogTimeline::first)
        .isEqualTo(Instant.parse("2021-03-05T10:00:05Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|is empty",
        "-- No entries --|is empty",
        "hello|contains no etcd log lines",
        "web {\"level\":\"info\",\"msg\":\"hello\"}|contains no etcd log lines",
        "{\"level\":\"info\",\"ts\":\"2025-03-05T10:00:05Z\",\"caller\":\"manager/main.go:1\",\"msg\":\"lost leader lease\"}|contains no etcd log lines",
        "LPKSHHRH|journalctl --file"
      })
  void anInputWithoutEtcdLinesIsRefused(String text, String why) {
    assertThatThrownBy(() -> Lines.analyze(Lines.log(JSON), Lines.log(text)))
        .isInstanceOf(LogException.class)
        .hasMessageStartingWith("m2: ")
        .hasMessageContaining(why);
  }
}
