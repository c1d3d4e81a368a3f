package org.etcdbench.cluster.ssh;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.LinuxArch;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** The first half of the preflight: logs in to every host, and checks it without writing to it. */
record HostSurvey(SshSettings settings, HostNeeds needs, Time time, HostProblems problems) {
  private static final List<Integer> ETCD_PORTS = List.of(2379, 2380);

  /** The certificates are valid from five minutes before they are made. */
  private static final Duration MAX_CLOCK_LAG = Duration.ofMinutes(4);

  private record Login(SshConnection ssh, HostFacts facts, Instant askedAt) {}

  /** Returns the hosts without a problem, in order. */
  List<Host> run(Connections connections) throws ClusterException, InterruptedException {
    List<Host> usable = new ArrayList<>();
    Map<InetAddress, Integer> earlier = new HashMap<>();
    for (Login login :
        Parallel.collect(settings.hosts(), host -> read(connections.logIn(host)), problems::add)) {
      List<String> found = new ArrayList<>();
      Optional<InetAddress> address = address(login, found);
      checkDisk(login.facts(), found);
      checkMachine(login, found);
      if (address.isPresent()) {
        // two names for one address need different ports
        MemberPorts ports =
            settings
                .ports()
                .after(earlier.merge(address.get(), 1, Integer::sum) - 1)
                .orElseThrow(
                    () ->
                        new HostException(
                            login.ssh().host(),
                            "no ports are left at its address; choose lower ones with --ports"));
        Host host = new Host(login.ssh(), login.facts(), address.get(), ports);
        checkPorts(host, found);
        if (found.isEmpty()) {
          usable.add(host);
        }
      }
      found.forEach(text -> problems.add(new HostException(login.ssh().host(), text)));
    }
    return usable;
  }

  private Login read(SshConnection ssh) throws HostException, InterruptedException {
    Instant askedAt = time.now();
    return new Login(
        ssh, new HostFacts(ssh.run("read the host's properties", List.of("facts"))), askedAt);
  }

  private static Optional<InetAddress> address(Login login, List<String> found) {
    String wanted =
        Objects.requireNonNullElse(login.ssh().host().address(), login.facts().sshAddress());
    if (wanted.isEmpty()) {
      found.add(
          "its address is unknown, because SSH_CONNECTION is not set; add address=IP to the host");
      return Optional.empty();
    }
    Set<InetAddress> own = login.facts().addresses();
    try {
      Optional<InetAddress> address =
          Stream.of(InetAddress.getAllByName(wanted))
              .filter(one -> !one.isAnyLocalAddress())
              .filter(one -> own.isEmpty() || own.contains(one) || one.isLoopbackAddress())
              .findFirst();
      if (address.isEmpty()) {
        found.add(
            "a member cannot listen on "
                + wanted
                + "; set address= to one of the host's own addresses: "
                + own.stream().map(InetAddresses::toAddrString).collect(Collectors.joining(", ")));
      }
      return address;
    } catch (UnknownHostException e) {
      found.add("cannot resolve address=" + wanted + " on this machine; use an IP address");
      return Optional.empty();
    }
  }

  private void checkDisk(HostFacts facts, List<String> found) {
    String directory = facts.parentDirectory();
    String advice = "choose another directory with dir=PATH or --work-dir";
    switch (facts.directoryState()) {
      case "missing" ->
          found.add("the directory " + directory + " does not exist; create it, or " + advice);
      case "unwritable" -> found.add("the SSH user cannot write to " + directory + "; " + advice);
      case "foreign" ->
          found.add(
              "etcd-bench's directory in " + directory + " belongs to another user; " + advice);
      default ->
          facts.freeBytes().stream()
              .filter(free -> free < needs.diskBytes())
              .forEach(
                  free ->
                      found.add(
                          directory
                              + " has "
                              + Units.bytes(free)
                              + " free, but a member needs "
                              + Units.bytes(needs.diskBytes())
                              + "; free some space, or "
                              + advice));
    }
  }

  private void checkMachine(Login login, List<String> found) {
    HostFacts facts = login.facts();
    if (LinuxArch.ofUname(facts.arch()).isEmpty()) {
      found.add("etcd has no binary for the architecture " + facts.arch() + "; remove the host");
    }
    if (facts.memoryBytes() > 0 && facts.availableMemoryBytes() < needs.memoryBytes()) {
      found.add(
          Units.bytes(facts.availableMemoryBytes())
              + " of memory is available, but a member needs "
              + Units.bytes(needs.memoryBytes())
              + "; free some memory, or reduce key-space");
    }
    facts
        .now()
        .map(now -> Duration.between(now, login.askedAt()))
        .filter(behind -> behind.compareTo(MAX_CLOCK_LAG) > 0)
        .ifPresent(
            behind ->
                found.add(
                    "its clock is "
                        + behind.toMinutes()
                        + " minutes behind this machine's, so it would reject new certificates; synchronize the clocks"));
  }

  private void checkPorts(Host host, List<String> found) {
    Set<Integer> listening = host.facts().listeningPorts();
    List<String> signs =
        Stream.concat(
                host.facts().etcdProcesses().stream().map(pid -> "process " + pid),
                ETCD_PORTS.stream().filter(listening::contains).map(port -> "port " + port))
            .toList();
    if (!signs.isEmpty() && !settings.allowOtherEtcd()) {
      found.add(
          "another etcd is running ("
              + String.join(", ", signs)
              + "), and the benchmark would slow it down; stop it, remove the host, or add --allow-other-etcd");
      return;
    }
    for (int port : host.ports().all()) {
      if (listening.contains(port)) {
        found.add("port " + port + " is in use; choose other ports with --ports CLIENT,PEER");
      }
    }
  }
}
