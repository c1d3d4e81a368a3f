package org.etcdbench.jmh.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports have the structure that Surefire and Failsafe 3.5 write. */
class TestSummaryTest {
  private static final String PASSED = "<testcase name='works' classname='a.b.OneIT'/>";

  @TempDir private Path root;

  private Path report(String module, String testCases) throws Exception {
    Path reports = Files.createDirectories(root.resolve(module + "/target/failsafe-reports"));
    Files.writeString(reports.resolve("failsafe-summary.xml"), "not a test report");
    return Files.writeString(
        reports.resolve("TEST-a.b.OneIT.xml"), "<testsuite>" + testCases + "</testsuite>");
  }

  @Test
  void failsAndListsFailuresAndErrorsOfAllModules() throws Exception {
    report(
        "one",
        """
        <testcase name="differs(int)[2]" classname="a.b.OneIT">
          <failure message="&#10;expected: 1&#10; but was: 2" type="AssertionFailedError"/>
          <rerunFailure message="again" type="AssertionFailedError"/>
        </testcase>
        """);
    report(
        "two",
        PASSED
            + """
            <testcase name="" classname="a.b.TwoIT">
              <error type="java.lang.NullPointerException">stack trace</error>
            </testcase>
            """);

    TestSummary summary = TestSummary.read(root);

    assertThat(summary.passed()).isFalse();
    assertThat(summary.text())
        .isEqualTo(
            """
            FAILED  OneIT.differs(int)[2]: expected: 1 but was: 2
            FAILED  TwoIT: java.lang.NullPointerException
            1 passed, 2 failed, 0 skipped
            """);
  }

  @Test
  void passesAndListsATestThatPassedOnItsSecondRun() throws Exception {
    report(
        "one",
        """
        <testcase name="starts" classname="a.b.OneIT">
          <flakyError message="timed out" type="TimeoutException"/>
        </testcase>
        <testcase name="needsDocker" classname="a.b.OneIT"><skipped/></testcase>
        """);

    TestSummary summary = TestSummary.read(root);

    assertThat(summary.passed()).isTrue();
    assertThat(summary.text())
        .isEqualTo("FLAKY   OneIT.starts: timed out\n1 passed, 0 failed, 1 skipped\n");
  }

  @Test
  void failsIfTheTeardownOfAClassFailedInBothRuns() throws Exception {
    String flake = "<flakyFailure message='members remain'/>";
    report("one", PASSED + "<testcase name='' classname='OneIT'>" + flake + flake + "</testcase>");

    TestSummary summary = TestSummary.read(root);

    assertThat(summary.passed()).isFalse();
    assertThat(summary.text()).startsWith("FAILED  OneIT: members remain\n");
  }

  @Test
  void failsIfNoTestRan() throws Exception {
    assertThat(TestSummary.read(root).passed()).isFalse();

    report("one", "<testcase name='needsDocker' classname='a.b.OneIT'><skipped/></testcase>");

    assertThat(TestSummary.read(root).passed()).isFalse();
  }

  @Test
  void failsIfAReportIsCutOff() throws Exception {
    report("one", PASSED);
    Files.writeString(report("two", PASSED), "<testsuite><testcase");

    TestSummary summary = TestSummary.read(root);

    assertThat(summary.passed()).isFalse();
    assertThat(summary.text()).startsWith("FAILED  TEST-a.b.OneIT.xml: ").hasLineCount(2);
  }

  @Test
  void shortensALongMessageToOneLine() throws Exception {
    String output = "a line of output&#10;".repeat(1_000);
    report(
        "one",
        "<testcase name='runs' classname='OneIT'><failure message='" + output + "'/></testcase>");

    assertThat(TestSummary.read(root).text()).hasLineCount(2).hasSizeLessThan(300);
  }
}
