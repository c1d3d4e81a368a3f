package org.etcdbench.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.Components;

/** A real Slurm cluster of four nodes, w1 to w4, on loopback. */
final class Slurm implements AutoCloseable {
  private static final int NODES = 4;

  private final Path directory;
  private final List<Process> daemons = new ArrayList<>();

  /** Starts the controller and the nodes. */
  Slurm(Path directory) throws IOException {
    boolean installed =
        Files.isExecutable(Path.of("/usr/sbin/slurmd"))
            && Files.isExecutable(Path.of("/usr/sbin/slurmctld"));
    Components.require(installed, "Slurm is not installed");
    this.directory = directory;
    String host =
        Files.readString(Path.of("/proc/sys/kernel/hostname")).strip().replaceFirst("\\..*", "");
    StringJoiner nodePorts = new StringJoiner(",");
    for (int node = 1; node <= NODES; node++) {
      nodePorts.add(Integer.toString(FreePorts.next()));
    }
    Files.writeString(
        directory.resolve("slurm.conf"),
        String.format(
            Locale.ROOT,
            """
    ClusterName=test
    SlurmctldHost=%1$s(127.0.0.1)
    SlurmctldPort=%4$d
    SlurmUser=%2$s
    SlurmdUser=%2$s
    AuthType=auth/none
    CredType=cred/none
    CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
    ProctrackType=proctrack/linuxproc
    TaskPlugin=task/none
    MpiDefault=none
    ReturnToService=2
    SlurmdParameters=config_overrides
    StateSaveLocation=%3$s
    SlurmctldPidFile=%3$s/controller.pid
    SlurmdPidFile=%3$s/%%n.pid
    SlurmdSpoolDir=%3$s/%%n
    NodeName=w[1-4] NodeHostname=%1$s NodeAddr=127.0.0.1 Port=[%5$s] CPUs=2
    PartitionName=all Nodes=ALL Default=YES
    """,
            host,
            System.getProperty("user.name"),
            directory,
            FreePorts.next(),
            nodePorts));
    daemons.add(start("/usr/sbin/slurmctld", "-D"));
    for (int node = 1; node <= NODES; node++) {
      daemons.add(start("/usr/sbin/slurmd", "-D", "-N", "w" + node));
    }
  }

  /** Starts a Slurm program, with its output in {@link #log}. */
  Process start(String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
    builder.environment().put("SLURM_CONF", directory.resolve("slurm.conf").toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("ETCD_BENCH_ARCHIVE", "off");
    builder.environment().put("ETCD_BENCH_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    return builder.start();
  }

  String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  /** Sends a signal to the task of the first job on a node. */
  void signal(int node, String signal) throws IOException {
    String task =
        "SLURMD_NODENAME=w"
            + node
            + " scontrol listpids 1.0 w"
            + node
            + " | awk '$5 == "
            + (node - 1)
            + " { print $1 }'";
    assertThat(
            start("sh", "-c", "kill -" + signal + " $(" + task + ")").onExit().join().exitValue())
        .as(log())
        .isZero();
  }

  @Override
  public void close() throws IOException {
    start("scancel", "--signal=KILL", "--full", "1").onExit().join();
    daemons.forEach(Process::destroyForcibly);
    daemons.forEach(daemon -> daemon.onExit().join());
  }
}
