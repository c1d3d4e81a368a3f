package org.etcdbench.diagnose.capture;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.Units;

/** Generates the YAML profile for a capture, with a comment on each figure. */
final class ProfileText {
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .disable(YAMLGenerator.Feature.SPLIT_LINES)
          .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
          .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
          .build();

  /** Write operations in output order. */
  private static final List<Operation> WRITES =
      List.of(
          Operation.TXN,
          Operation.PUT,
          Operation.CREATE,
          Operation.CREATE_LEASED,
          Operation.REMOVE,
          Operation.DELETE);

  private static final String SETTINGS =
      """
      scenarios:
        - target: all
          conns: 10
          arrival: poisson
          measurement: { iterations: 3, time: 20s }
          mix:
      """;

  private static final String INDENT = "      ";

  private final StringBuilder text = new StringBuilder();
  private final SetNames names = new SetNames();
  private final Map<KeySet, String> nameBySet = new HashMap<>();

  private ProfileText() {}

  /** Returns the profile's YAML; {@code loads} must not be empty. */
  static String of(CapturedActivity activity, List<SetLoad> loads) {
    return new ProfileText().write(activity, loads);
  }

  private String write(CapturedActivity activity, List<SetLoad> loads) {
    List<String> head = new ArrayList<>(ActivityText.summary(activity));
    head.addAll(ActivityText.writes(activity, loads));
    Optional<Integer> apiServers = Kubernetes.apiServers(activity);
    String others = ActivityText.others(activity);
    if (!others.isEmpty() && apiServers.isEmpty()) {
      head.add("Not reproduced by this profile: " + others + " (measured)");
    }
    head.add(
        "measured = counted exactly; sampled = estimated from some keys; assumed = not observable (includes target, conns and arrival)");
    head.forEach(line -> comment("", line));
    text.append("name: captured\n");
    text.append("description: ").append(quoted(ActivityText.description(activity))).append('\n');
    text.append(apiServers.map(ProfileText::kubernetesSettings).orElse(SETTINGS));
    loads.stream().filter(SetLoad::writes).forEach(load -> writes(load, activity));
    activity
        .calls()
        .filter(calls -> calls.rangesPerSec() > 0)
        .ifPresent(calls -> comment(INDENT, ActivityText.reads(calls, activity)));
    loads.stream()
        .filter(load -> load.of(Operation.RANGE) > 0)
        .forEach(load -> reads(load, activity));
    String idle = SetText.idle(activity);
    if (!idle.isEmpty()) {
      comment("", "Omitted because no writes were observed: " + idle);
    }
    return text.toString();
  }

  /** Five minutes contain one compaction and one list of all keys by each server. */
  private static String kubernetesSettings(int apiServers) {
    return String.format(
        Locale.ROOT,
        """
      # Counted from their keys. Each sends its own watches, leases, polls and lists.
      api-servers: %d
      runs: 1
      scenarios:
        - target: all
          conns: 10
          arrival: poisson
          timeout: 30s
          measurement: { iterations: 1, time: 5m }
          mix:
      """,
        apiServers);
  }

  private void writes(SetLoad load, CapturedActivity activity) {
    String data = data(load, activity);
    for (Operation operation : WRITES) {
      if (load.of(operation) > 0) {
        call(load, operation, data);
        data = "";
      }
    }
  }

  private void reads(SetLoad load, CapturedActivity activity) {
    call(load, Operation.RANGE, load.writes() ? "" : data(load, activity));
  }

  /** Writes the comments for a set and returns the size settings for its first operation. */
  private String data(SetLoad load, CapturedActivity activity) {
    KeyData data = KeyData.of(load.set());
    // the API servers watch every key, and a watched value carries its send time
    int minValueBytes =
        Kubernetes.apiServers(activity).isPresent() ? Watching.LEAST_VALUE_BYTES : 0;
    comment(INDENT, SetText.keys(load.set(), activity));
    comment(INDENT, "  " + SetText.values(load.set()));
    return ", key-size: "
        + data.keySizeBytes()
        + ", key-space: "
        + data.keySpace()
        + ", value-size: "
        + Math.max(data.valueSizeBytes(), minValueBytes);
  }

  private void call(SetLoad load, Operation operation, String data) {
    text.append(INDENT)
        .append("- { keys: ")
        .append(quoted(nameBySet.computeIfAbsent(load.set(), names::of)))
        .append(", operation: ")
        .append(operation.label())
        .append(", rate: ")
        .append(Units.threeDigits(load.of(operation)))
        .append(data)
        .append(" }\n");
  }

  private void comment(String indent, String line) {
    text.append(indent).append("# ").append(line.replaceAll("\\p{Cntrl}", "?")).append('\n');
  }

  /** Quotes the text if YAML would not otherwise parse it as a string. */
  private static String quoted(String words) {
    try {
      return YAML.writeValueAsString(words).strip();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot encode a string as YAML", e);
    }
  }
}
