package org.etcdbench.report.disturb;

import static org.etcdbench.report.export.JsonFields.lower;
import static org.etcdbench.report.export.JsonFields.objectOrNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.JsonText;

/** Writes storage results and their comparisons as JSON. */
public final class StorageJson {
  private StorageJson() {}

  /** Adds the {@code storage} field, if this is a storage result. */
  public static void put(ObjectNode object, BenchResult result) {
    StorageAnswer.of(result)
        .ifPresent(
            answer -> {
              ObjectNode storage = object.putObject("storage");
              answer.sentences().forEach(storage.putArray("answer")::add);
              answer.caveats().forEach(storage.putArray("caveats")::add);
              List<Objective> objectives = Summary.of(result).objectives();
              ArrayNode sizes = storage.putArray("sizes");
              for (int i = 0; i < answer.sizes().size(); i++) {
                ObjectNode size = put(sizes.addObject(), answer.sizes().get(i));
                ObjectNode targets = size.putObject("targets");
                for (Objective objective : objectives) {
                  targets.put(objective.slo().text(), lower(objective.outcomes().get(i).verdict()));
                }
              }
            });
  }

  private static ObjectNode put(ObjectNode node, StorageSize size) {
    node.put("db_size_bytes", size.database().sizeBytes())
        .put("db_history", size.database().history())
        .put("db_free_pct", size.database().freePct())
        .put("db_value_size", size.database().valueSizeBytes())
        .put("runs", size.runs().size());
    for (StorageFigure figure : StorageFigure.values()) {
      objectOrNull(node, figure.key(), size.range(figure), DisturbJson::put);
    }
    return node;
  }

  /** Writes a comparison, including each compared result. */
  public static void write(StorageComparison comparison, Appendable out) throws IOException {
    ObjectNode object =
        JsonNodeFactory.instance.objectNode().put("format_version", DisturbJson.VERSION);
    comparison.sentences().forEach(object.putArray("answer")::add);
    ArrayNode changes = object.putArray("changes");
    for (StorageComparison.Change change : comparison.changes()) {
      Optional<Interval> interval = Optional.ofNullable(change.interval());
      changes
          .addObject()
          .put("variant", change.variant())
          .put("figure", change.figure().key())
          .put("baseline", change.baseline())
          .put("value", change.value())
          .put("ratio", change.ratio())
          .put("low", interval.map(Interval::low).orElse(null))
          .put("high", interval.map(Interval::high).orElse(null))
          .put("pairs", change.pairs())
          .put("differs", change.differs());
    }
    DisturbJson.putResults(object, comparison.sides());
    JsonText.write(object, out);
  }
}
