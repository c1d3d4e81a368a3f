package org.etcdbench.diagnose.report;

import static org.etcdbench.report.export.JsonFields.array;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LogSource;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.RequestGroup;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.report.write.JsonText;

/** An analysis of logs as JSON. The fields are listed in {@code docs/reference/fields.md}. */
public final class LogJson {
  private LogJson() {}

  /** Writes the analysis without the parts of keys that can name a person. */
  public static void write(LogAnalysis analysis, Appendable out) throws IOException {
    LogAnalysis logs = analysis.withHiddenKeys();
    LogAnswer answer = LogAnswer.of(logs);
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("headline", answer.headline());
    root.put(
        "likelyCause",
        LogProblems.of(logs).stream()
            .filter(one -> one.severity() != Severity.NOTE)
            .findFirst()
            .map(Problem::code)
            .orElse(null));
    array(root, "faults", logs.faults(), LogJson::fault);
    counts(root, logs::count);
    root.put("lostLeaders", logs.lostLeaders());
    root.put("slowRequests", logs.requests().count());
    for (SlowRequest.Cost cost : SlowRequest.Cost.values()) {
      root.put(cost.label() + "Requests", logs.requests().count(cost));
    }
    root.put("lines", logs.lines())
        .put("linesNotUnderstood", logs.unknownLines())
        .put("linesCutShort", logs.cutLines());
    LogTimeline timeline = logs.timeline();
    root.put("from", timeline == null ? null : timeline.first().toString());
    root.put("to", timeline == null ? null : timeline.last().toString());
    root.put("assumedUtc", logs.assumedUtc());
    array(root, "causes", answer.diagnoses(), LogJson::cause);
    array(root, "prefixes", logs.requests().prefixes(), LogJson::group);
    array(root, "clients", logs.requests().clients(), LogJson::group);
    array(root, "worstRequests", logs.requests().worst(), LogJson::request);
    array(
        root,
        "members",
        logs.members(),
        (node, member) -> counts(node.put("name", member.name()), member::count));
    array(
        root,
        "otherWarnings",
        logs.otherWarnings(),
        (node, one) ->
            node.put("message", one.message())
                .put("error", one.error())
                .put("count", one.count())
                .put("example", one.example())
                .put("routine", one.routine())
                .put("significant", one.significant()));
    array(
        root,
        "notChecked",
        logs.notChecked().stream().map(Conclusions.Gap::of).toList(),
        (node, gap) -> node.put("what", gap.what()).put("how", gap.how()));
    array(root, "inputs", logs.sources(), LogJson::source);
    root.put(
        "intervalSeconds", timeline == null ? null : Long.valueOf(timeline.step().toSeconds()));
    array(root, "timeline", timeline == null ? List.of() : timeline.intervals(), LogJson::interval);
    JsonText.write(root, out);
  }

  private static void counts(ObjectNode node, ToLongFunction<LogCount> count) {
    Stream.of(LogCount.values()).forEach(kind -> node.put(kind.field(), count.applyAsLong(kind)));
  }

  private static double ms(Duration time) {
    return time.getSeconds() * 1e3 + time.getNano() / Units.NS_PER_MS;
  }

  private static void cause(ObjectNode node, LogAnswer.Diagnosis diagnosis) {
    LogCause cause = diagnosis.cause();
    node.put("cause", cause.kind().label())
        .put("member", cause.member())
        .put("affectedMs", ms(cause.held()))
        .put("events", cause.events())
        .put("longestMs", ms(cause.longest()))
        .put("waitingRequests", cause.waitingRequests())
        .put("lateHeartbeats", cause.lateHeartbeats())
        .put("evidence", diagnosis.evidence())
        .put("advice", diagnosis.advice());
  }

  private static void fault(ObjectNode node, LogFault fault) {
    node.put("code", fault.code())
        .put("lines", fault.lines())
        .put("summary", fault.summary())
        .put("example", fault.example())
        .put("fatal", fault.fatal())
        .put("over", fault.over());
    array(
        node,
        "members",
        fault.members(),
        (one, member) ->
            one.put("name", member.name())
                .put("lines", member.lines())
                .put("from", Objects.toString(member.first(), null))
                .put("to", Objects.toString(member.last(), null)));
  }

  private static void group(ObjectNode node, RequestGroup group) {
    node.put("name", group.name())
        .put("requests", group.requests())
        .put("expensive", group.expensive())
        .put("totalMs", ms(group.time()))
        .put("bytes", group.bytes());
  }

  private static void request(ObjectNode node, SlowRequest slow) {
    node.put("member", slow.member())
        .put("at", slow.at() == null ? null : slow.at().toString())
        .put("type", slow.request().type().label())
        .put("prefix", slow.prefix())
        .put("paged", slow.request().paged())
        .put("cost", slow.cost().label())
        .put("tookMs", slow.took() == null ? null : Double.valueOf(ms(slow.took())))
        .put("keys", slow.keys())
        .put("bytes", slow.bytes())
        .put("client", slow.client())
        .put("error", slow.error());
  }

  private static void source(ObjectNode node, LogSource source) {
    node.put("name", source.name())
        .put("lines", source.lines())
        .put("linesNotUnderstood", source.unknownLines())
        .put("firstNotUnderstood", source.firstUnknownLine())
        .put("linesCutShort", source.cutLines())
        .put("failure", source.failure());
  }

  private static void interval(ObjectNode node, LogTimeline.Interval interval) {
    counts(node.put("from", interval.from().toString()), interval::count);
    node.put("longestExpensiveMs", ms(interval.longestExpensive()))
        .put("longestOtherMs", ms(interval.longestOther()))
        .put("longestSyncMs", ms(interval.longestSync()))
        .put("bytes", interval.bytes());
  }
}
