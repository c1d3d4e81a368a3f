package org.etcdbench.report.view.detail;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.quorum.MemberClients;
import org.etcdbench.report.util.Groups;

/** Shows the mean latency through each member. */
public final class ClientSection {
  private ClientSection() {}

  /** Empty unless a test wrote through all members at a fixed rate. */
  public static Optional<Section> of(ReportContext context) {
    List<MemberClients> tests = MemberClients.of(context.comparison());
    if (tests.isEmpty()) {
      return Optional.empty();
    }
    List<Table.Body> bodies =
        Groups.map(
            tests,
            test -> context.groups().get(test.group()).name(),
            (name, same) ->
                new Table.Body(name, same.stream().flatMap(test -> lines(test).stream()).toList()));
    List<Head> heads =
        List.of(
            Head.text(context.keyName()),
            Head.text("member"),
            Head.figures("writes, mean ms"),
            Head.figures("probe reads, mean ms"),
            Head.text("verdict"));
    String note =
        tests.stream().anyMatch(MemberClients::correctsDistance)
            ? "Each member counts as being as far from the load generator as the leader."
            : "";
    Section section =
        new Section(
            "clients",
            "Clients of each member",
            "How long requests took through each member.",
            List.of(new Table("", note, heads, bodies)));
    boolean slow = tests.stream().anyMatch(test -> !test.slowMembers().isEmpty());
    return Optional.of(slow ? section.opened() : section);
  }

  private static List<Table.Line> lines(MemberClients test) {
    return test.writes().ms().entrySet().stream()
        .map(
            member ->
                Table.Line.of(
                    test.row().value(),
                    member.getKey(),
                    Units.ms(member.getValue()),
                    test.reads()
                        .map(all -> all.ms().get(member.getKey()))
                        .map(Units::ms)
                        .orElse(""),
                    test.slowMembers().contains(member.getKey()) ? "slow" : ""))
        .toList();
  }
}
