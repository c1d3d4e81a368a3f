package org.etcdbench.report.view.detail;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Block;

/**
 * The parts of a report that are sentences rather than figures.
 *
 * @param environment the machine, versions and profile
 * @param generator the results of the load generator's self-checks
 * @param clusters notable changes in the state of the clusters
 * @param logs the events in the members' logs
 */
public record RunNotes(
    List<Block.Fact> environment,
    List<String> generator,
    List<String> clusters,
    List<Block> logs,
    List<Block> findings) {
  public static RunNotes of(BenchResult result) {
    return new RunNotes(
        new EnvironmentFacts(result).list(),
        GeneratorNotes.sentences(result.scenarios()),
        new ClusterNotes(result).lines(),
        new MemberLogNotes(result).blocks(),
        new FindingNotes(result).blocks());
  }
}
