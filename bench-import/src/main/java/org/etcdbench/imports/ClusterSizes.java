package org.etcdbench.imports;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/**
 * Gives a cluster size to the rows of one file that their table leaves without one: from the title
 * of an output, or else from the nearest name in the file's path, or else from the user.
 */
record ClusterSizes(String file, ImportFormat format, Notes notes) {
  private static final int USUAL_MEMBERS = 3;

  /**
   * Sets the sizes that titles and names state.
   *
   * @throws ImportException if the user's size, the text or the endpoints contradict a size
   */
  void assign(List<RowDraft> rows, GivenKeys given) throws ImportException {
    Optional<Integer> user =
        Optional.ofNullable(given.keys().get(ScenarioKey.MEMBERS)).map(Integer::valueOf);
    Optional<StatedSize> named = ofPath();
    List<RowDraft> open =
        rows.stream().filter(row -> row.known(ScenarioKey.MEMBERS).isEmpty()).toList();
    refuseDifferentMentions(open.stream().filter(row -> row.titledSize().isEmpty()).toList());
    for (RowDraft row : open) {
      StatedSize stated = row.titledSize().or(() -> named).orElse(null);
      if (stated != null) {
        take(stated, user, row);
      } else if (user.isPresent() && user.get() < row.endpoints()) {
        throw new ImportException(
            row.source(),
            tooFew(row, "-p members=" + user.get()) + "; omit -p members, and " + eachItsSize(row));
      }
    }
  }

  /** The name of the file, or the user, would give all of these rows one size. */
  private static void refuseDifferentMentions(List<RowDraft> untitled) throws ImportException {
    Optional<StatedSize> first =
        untitled.stream().flatMap(row -> row.mentionedSize().stream()).findFirst();
    for (RowDraft row : untitled) {
      StatedSize own = row.mentionedSize().orElse(null);
      if (own != null && own.members() != first.orElseThrow().members()) {
        throw new ImportException(
            row.source(),
            "follows a mention of %s, but earlier results follow one of %d; put a title such as '## %d members' directly above each command, output or table, and omit -p members"
                .formatted(
                    Units.count(own.members(), "member"),
                    first.orElseThrow().members(),
                    own.members()));
      }
    }
  }

  private void take(StatedSize stated, Optional<Integer> user, RowDraft row)
      throws ImportException {
    String source = (row.titledSize().isPresent() ? "the title '" : "the name '") + stated.text();
    if (user.filter(members -> members != stated.members()).isPresent()) {
      throw new ImportException(
          row.source(),
          "%s' says %s, but -p says members=%d; omit -p members to take each size from its name or title, or reword it if it does not mean the cluster size"
              .formatted(source, Units.count(stated.members(), "member"), user.orElseThrow()));
    }
    if (stated.members() < row.endpoints()) {
      throw new ImportException(
          row.source(),
          tooFew(row, source + "'")
              + "; correct the size, or put a command with one endpoint for each member directly above these results");
    }
    row.scenario().fill(ScenarioKey.MEMBERS, Integer.toString(stated.members()));
    notes.size(stated);
  }

  private static String tooFew(RowDraft row, String source) {
    return "its command has %d endpoints, so the cluster has more members than %s says"
        .formatted(row.endpoints(), source);
  }

  /** A name with several sizes, such as {@code 3-vs-7-nodes}, hides those of its folders. */
  private Optional<StatedSize> ofPath() {
    return Lists.reverse(Splitter.on('/').splitToList(file)).stream()
        .filter(name -> !SizeWords.in(name).isEmpty())
        .findFirst()
        .flatMap(StatedSize::in);
  }

  /**
   * Checks that the rows of this file have a size.
   *
   * @param all the rows of all files
   * @param anyStated whether a title or a name in any file gave a size
   * @throws ImportException with advice that does not give different clusters one size
   */
  void require(List<RowDraft> rows, List<RowDraft> all, boolean anyStated) throws ImportException {
    RowDraft row = rows.stream().filter(ClusterSizes::lacksSize).findFirst().orElse(null);
    if (row == null) {
      return;
    }
    List<Integer> lists = endpointCounts(all.stream().filter(ClusterSizes::lacksSize).toList());
    String forAll =
        "set it for all rows with -p members=" + example(lists.stream().findFirst().orElse(0));
    String advice;
    if (anyStated || lists.size() > 1) {
      advice = eachItsSize(row);
    } else if (all.size() == 1) {
      advice = forAll;
    } else {
      advice = eachItsSize(row) + ". If all tests had the same size, " + forAll;
    }
    throw row.lacks("the number of members", advice, notes);
  }

  /** Warns if the endpoints suggest that the user gave one size to different clusters. */
  static void warnOfDifferentLists(List<RowDraft> all, Notes notes) {
    for (List<RowDraft> alike : OutputVariants.groups(all, row -> row.scenario().known())) {
      List<Integer> lists = endpointCounts(alike);
      if (lists.size() > 1) {
        notes.warn(
            "commands with %d and %d endpoints are both taken for %s members; if the clusters differed, put each size in a title or a file name"
                .formatted(
                    lists.get(0),
                    lists.get(1),
                    alike.get(0).scenario().get(ScenarioKey.MEMBERS).orElseThrow()));
      }
    }
  }

  /** One endpoint says nothing, since tests of any cluster often use only one. */
  private static List<Integer> endpointCounts(List<RowDraft> rows) {
    return rows.stream().map(RowDraft::endpoints).filter(count -> count > 1).distinct().toList();
  }

  private static boolean lacksSize(RowDraft row) {
    return row.scenario().get(ScenarioKey.MEMBERS).isEmpty();
  }

  private int example(int endpoints) {
    // rw-benchmark.sh starts one member
    return format == ImportFormat.RW_HEATMAPS ? 1 : Math.max(USUAL_MEMBERS, endpoints);
  }

  private String eachItsSize(RowDraft row) {
    int members = example(row.endpoints());
    String title = " a title such as '## " + members + " members'";
    return "put each file's size in its name or its folder's, as in "
        + members
        + "-members"
        + switch (format) {
          case PERFDASH, RW_HEATMAPS -> "";
          case MARKDOWN, CSV -> ", or give each table a column Members or" + title;
          default -> ", or give each output" + title;
        };
  }
}
