package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.run.WorkerOptions;
import org.etcdbench.core.workload.WorkerShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class WorkersCommandTest {
  @TempDir private Path directory;

  /** Rejects unknown fields, which the Kubernetes model would otherwise accept. */
  private static final class Strict extends JacksonAnnotationIntrospector {
    @Override
    public Boolean hasAnySetter(Annotated member) {
      return false;
    }
  }

  private static <T> T strictly(String text, Class<T> type) throws IOException {
    return YAMLMapper.builder().annotationIntrospector(new Strict()).build().readValue(text, type);
  }

  @ParameterizedTest
  @CsvSource({
    "'quick', 0",
    "'quick -- --saturate', 0",
    "'quick -- -p rate=500', 0",
    "'kubernetes -- -p nodes=1000', 2",
    "'MINE', 2",
    "'MINE -- --stop-if never', 2",
    "'MINE -- --yes', 0",
    "'MINE --command capacity -- --max-rate 500', 0",
    "'observe --command disturb -- --observe', 0",
    "'check-perf --command disturb -- --observe --time 1m', 2"
  })
  void aHeavyJobNeedsConsentWhenItIsGenerated(String words, int code) throws IOException {
    Path mine =
        Files.writeString(
            directory.resolve("mine.yaml"),
            "scenarios: [{ operation: put, target: cp-2, rate: 500 }]");
    String[] command =
        Stream.of(("workers --slurm 2 --endpoints etcd.example.org:2379 " + words).split(" ", -1))
            .map(word -> word.equals("MINE") ? mine.toString() : word)
            .toArray(String[]::new);

    CliRun run = CliRun.runBare(command).endsWith(code);

    if (code == ExitCode.USAGE) {
      assertThat(run.out()).isEmpty();
      assertThat(run.err()).endsWith(words.contains(" -- ") ? " --yes\n" : " -- --yes\n");
    }
  }

  @Test
  void theJobIsReadByTheModelOfKubernetesAndUsersTextStaysText() throws IOException {
    String text = "# \"ä\" %s $(HOME)\n---\nscenarios: [{ operation: put, rate: 50 }]\n";
    Path profile = Files.writeString(directory.resolve("My Load.yaml"), text);

    String[] documents =
        CliRun.runBare(
                "workers",
                "--kubernetes",
                "4",
                profile.toString(),
                "--endpoints",
                "etcd:2379",
                "--secret",
                "tls",
                "--claim",
                "kept",
                "--",
                "--server-name",
                "$(a): b")
            .endsWith(ExitCode.OK)
            .out()
            .split("\n---\n", -1);

    Job job = strictly(documents[1], Job.class);
    Container worker = job.getSpec().getTemplate().getSpec().getContainers().get(0);
    assertThat(strictly(documents[0], ConfigMap.class).getData())
        .isEqualTo(Map.of("My-Load.yaml", text));
    assertThat(job.getMetadata().getName())
        .matches("etcd-bench-my-load-[0-9a-z]{8,9}")
        .isEqualTo(strictly(documents[0], ConfigMap.class).getMetadata().getName());
    assertThat(job.getSpec().getCompletions())
        .isEqualTo(job.getSpec().getParallelism())
        .isEqualTo(4);
    assertThat(worker.getArgs()).startsWith("run", "/profile/My-Load.yaml").contains("$$(a): b");
    assertThat(worker.getResources().getRequests()).isEqualTo(worker.getResources().getLimits());
    assertThatThrownBy(() -> strictly(documents[1].replace("restartPolicy", "restart"), Job.class))
        .hasMessageContaining("restart");
  }

  @ParameterizedTest
  @CsvSource({
    "auto, SLURM_PROCID, SLURM_NTASKS",
    "auto, OMPI_COMM_WORLD_RANK, OMPI_COMM_WORLD_SIZE",
    "auto, JOB_COMPLETION_INDEX, ETCD_BENCH_WORKERS",
    "auto/4, JOB_COMPLETION_INDEX, OTHER",
    "2/4, ONE, OTHER"
  })
  void aWorkerLearnsItsNumberFromTheEngine(String option, String index, String count) {
    assertThat(
            CommandLine.populateCommand(new WorkerOptions(), "--worker", option)
                .seat(Map.of(index, "1", count, "4")))
        .contains(new WorkerShare(1, 4));
  }

  @ParameterizedTest
  @CsvSource({
    "run quick --worker 3/2, no worker 3 of 2",
    "run quick --worker 0/2, numbered from 1",
    "run quick --worker 2, the form 2/4",
    "run quick --worker auto, SLURM_PROCID",
    "run quick --worker 1/2, --rendezvous",
    "run quick --run-name a, require --worker",
    "workers quick --endpoints a:1, either --kubernetes N",
    "workers quick --slurm 2 --endpoints a:1 -- --runz 2, --runz",
    "workers quick --slurm 2 --endpoints a:1 -- -p rat=2, unknown key"
  })
  void whatDoesNotFitIsRefused(String command, String why) {
    assertThat(CliRun.runBare(command.split(" ")).endsWith(ExitCode.USAGE).err()).contains(why);
  }
}
