package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.gate.GateRefusal;

/** A run that is killed leaves {@code latest} pointing to the previous night's result. */
final class UnfinishedRun {
  private UnfinishedRun() {}

  /** Empty unless the path is that link, and a later run of the same profile is unfinished. */
  static Optional<GateRefusal> refusal(Path path, BenchResult result) {
    Path link = (Files.isDirectory(path) ? path : path.resolveSibling("")).normalize();
    if (!LatestLink.is(link)) {
      return Optional.empty();
    }
    ResultPlace place = ResultPlace.of(link);
    String id = ResultStore.id(result.startedAt(), result.profile().name());
    Pattern sameProfile =
        Pattern.compile(
            "\\d{8}T\\d{6}Z" + Pattern.quote(id.substring(id.indexOf('-'))) + "(-\\d+)?");
    try (Stream<Path> siblings = Files.list(place.folder())) {
      return siblings
          .map(sibling -> String.valueOf(sibling.getFileName()))
          .filter(name -> sameProfile.matcher(name).matches() && name.compareTo(place.name()) > 0)
          .filter(name -> isUnfinished(place.folder().resolve(name)))
          .max(String::compareTo)
          .map(
              name ->
                  new GateRefusal(
                      name,
                      result.profile().name(),
                      GateRefusal.Kind.INVALID,
                      "the newest run is unfinished",
                      List.of(
                          name + " was killed or is still running; repeat it or wait for it",
                          "to judge the previous result instead, specify " + place.directory())));
    } catch (IOException e) {
      throw new FailedException("cannot list " + place.folder() + ": " + e.getMessage(), e);
    }
  }

  private static boolean isUnfinished(Path directory) {
    try {
      return ResultStore.loadSummary(directory).status() != BenchResult.Status.COMPLETE;
    } catch (IOException noCheckpoint) {
      return true;
    }
  }
}
