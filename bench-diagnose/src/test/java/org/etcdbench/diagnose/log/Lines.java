package org.etcdbench.diagnose.log;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.diagnose.log.result.LogAnalysis;

/** Lines of etcd's log for tests, with times in seconds after 10:00 on one day. */
final class Lines {
  static final Instant START = Instant.parse("2025-03-05T10:00:00Z");
  static final String LIST = "key:\"/registry/pods/shop/\" range_end:\"/registry/pods/shop0\" ";
  static final String GET = "key:\"/registry/leases/kube-system/scheduler\" ";

  private Lines() {}

  static Instant at(double sec) {
    return START.plusMillis(Math.round(sec * 1000));
  }

  static String quoted(String text) {
    return TextNode.valueOf(text).toString();
  }

  static String json(double sec, String message, String fields) {
    return "{\"level\":\"warn\",\"ts\":\"%s\",\"caller\":\"etcdserver/util.go:170\",\"msg\":%s%s}"
        .formatted(at(sec), quoted(message), fields.isEmpty() ? "" : "," + fields);
  }

  static String leveled(String level, double sec, String message, String fields) {
    return json(sec, message, fields).replace("\"warn\"", quoted(level));
  }

  static String info(double sec, String message) {
    return leveled("info", sec, message, "");
  }

  static String ready(double sec) {
    return info(sec, "ready to serve client requests");
  }

  /** A line of k3s, which embeds etcd. */
  static String k3s(String level, int sec, String message) {
    return "time=\"%s\" level=%s msg=%s".formatted(at(sec), level, quoted(message));
  }

  /** A line for each of several times, which begin at 0. */
  static String every(double stepSec, int count, DoubleFunction<String> line) {
    return IntStream.range(0, count)
        .mapToObj(i -> line.apply(i * stepSec))
        .collect(Collectors.joining("\n"));
  }

  static String read(double sec, String took, String request, String response) {
    return json(
        sec,
        "apply request took too long",
        "\"took\":\"%s\",\"expected-duration\":\"100ms\",\"prefix\":\"read-only range \",\"request\":%s,\"response\":\"%s\""
            .formatted(took, quoted(request), response));
  }

  static String write(double sec, String took, String request) {
    return json(
        sec,
        "apply request took too long",
        "\"took\":\"%s\",\"prefix\":\"\",\"request\":%s,\"response\":\"size:18\""
            .formatted(took, quoted("header:<ID:7 > " + request)));
  }

  static String largeList(double sec, String took) {
    return read(sec, took, LIST, "range_response_count:2849 size:13000000");
  }

  static String smallRead(double sec, String took) {
    return read(sec, took, GET, "range_response_count:1 size:500");
  }

  static String stats(
      double sec, String spent, String method, String request, long count, long bytes) {
    return json(
        sec,
        "request stats",
        "\"time spent\":\"%s\",\"remote\":\"192.0.2.7:4100\",\"response type\":\"/etcdserverpb.KV/%s\",\"response count\":%s,\"response size\":%s,\"request content\":%s"
            .formatted(spent, method, count, bytes, quoted(request)));
  }

  static String trace(double sec, String took, String key, String step) {
    return json(
        sec,
        "trace[1] range",
        "\"detail\":\"{range_begin:%s; range_end:x; }\",\"duration\":\"%s\",\"steps\":[\"trace[1] '%s'  (duration: %s)\"]"
            .formatted(key, took, step, took));
  }

  static String sync(double sec, String took) {
    return json(sec, "slow fdatasync", "\"took\":\"" + took + "\"");
  }

  static String heartbeat(double sec, String to) {
    return json(
        sec,
        "leader failed to send out heartbeat on time; took too long",
        "\"to\":\"" + to + "\",\"expected-duration\":\"200ms\",\"exceeded-duration\":\"300ms\"");
  }

  static String raft(double sec, String change, int term) {
    return json(sec, "raft.node: a1 " + change + " at term " + term, "");
  }

  static String campaign(double sec) {
    return json(sec, "a1 is starting a new election at term 7", "");
  }

  /** Analyzes one log for each member. */
  static LogAnalysis analyze(byte[]... logs) throws IOException, LogException {
    LogAnalyzer analyzer = new LogAnalyzer(START.plus(Duration.ofDays(30)));
    for (int i = 0; i < logs.length; i++) {
      analyzer.read("m" + (i + 1), new ByteArrayInputStream(logs[i]));
    }
    return analyzer.finish();
  }

  static LogAnalysis analyze(String... lines) throws IOException, LogException {
    return analyze(log(lines));
  }

  static byte[] log(String... lines) {
    return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
  }
}
