package org.etcdbench.report.export;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Locale;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.JsonText;

/** Writes the status, directory, headline and targets of a saved result as JSON. */
public final class KeptResultJson {
  /** Incremented on incompatible format changes. */
  private static final int VERSION = 1;

  private KeptResultJson() {}

  /** Writes the status of a result that is saved in {@code directory}. */
  public static void write(BenchResult result, String directory, Appendable out)
      throws IOException {
    ObjectNode object = object(result, directory);
    AnswerJson.put(object, result, Summary.of(result));
    JsonText.write(object, out);
  }

  public static ObjectNode object(BenchResult result, String directory) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    object.put("result", result.id());
    object.put("directory", directory);
    object.put("profile", result.profile().name());
    object.put("started_at", result.startedAt().toString());
    object.put("status", result.status().name().toLowerCase(Locale.ROOT));
    object.put("valid", result.valid());
    return object;
  }
}
