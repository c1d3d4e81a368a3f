package org.etcdbench.core.observe;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.etcdbench.core.driver.EventLoops;
import org.etcdbench.core.util.GeneratorCpus;

/**
 * This process's open files and their limit. Decides whether a load fits, for {@code preflight} and
 * for runs. The figures are upper bounds of what was measured on Linux.
 *
 * @param limit the hard limit, to which the JVM raises the soft one
 */
public record OpenFiles(long open, long limit) {
  /**
   * The command line's jars and streams. Counting at least these gives all commands the same
   * answer, however many jars they have opened so far.
   */
  private static final int PROGRAM_FILES = 112;

  /** Result files, the guards' event loops and connections, and files that are read briefly. */
  private static final int WORKING_FILES = 48;

  /** The suggested limit is a multiple of this. */
  private static final int ROUND_LIMIT = 4096;

  /**
   * The files that a load or its members add to this process.
   *
   * @param connections those of the measured load
   * @param others all other files
   */
  public record Need(long connections, long others) {
    public static final Need NONE = new Need(0, 0);

    /** Netty's epoll, event and timer descriptors. */
    private static final int PER_EVENT_LOOP = 3;

    /** Connections for a member's status, metrics and probe. */
    private static final int PER_ENDPOINT = 4;

    /** Each query of a member without an endpoint leaves an event loop open for a second. */
    private static final int PER_OTHER_MEMBER = 4 * PER_EVENT_LOOP;

    /** Those connections, the pipes to the member's process or to its ssh client, and its log. */
    private static final int PER_STARTED_MEMBER = 8;

    /** Both ends of the streams, pipelines and probes from one member to another. */
    private static final int PER_RELAYED_PEER = 9;

    public static Need ofLoad(long connections, int eventLoops) {
      return new Need(connections, (long) PER_EVENT_LOOP * eventLoops);
    }

    /** The gRPC library starts one event loop for each CPU, which all its channels share. */
    public static Need ofGrpcLibrary() {
      return ofLoad(0, GeneratorCpus.ofMachine());
    }

    /** The most that one test with these connections can need. */
    public static Need ofAnyTest(long connections) {
      return ofLoad(connections, EventLoops.max(false)).plus(ofGrpcLibrary());
    }

    /** For a cluster of so many members, of which some are given as endpoints. */
    public static Need ofExistingMembers(int members, int endpoints) {
      return new Need(
          0,
          (long) PER_ENDPOINT * endpoints + PER_OTHER_MEMBER * Math.max(0L, members - endpoints));
    }

    public static Need ofStartedMembers(int members) {
      return new Need(0, (long) PER_STARTED_MEMBER * members);
    }

    /** For a cluster whose peer traffic this process delays. */
    public static Need ofRelay(int members) {
      return new Need(0, (long) PER_RELAYED_PEER * members * (members - 1));
    }

    public Need plus(Need other) {
      return new Need(connections + other.connections, others + other.others);
    }

    public Need times(int copies) {
      return new Need(connections * copies, others * copies);
    }

    public long files() {
      return connections + others;
    }
  }

  /** Empty if the operating system reports no limit. */
  public static Optional<OpenFiles> here() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? Optional.of(
                new OpenFiles(unix.getOpenFileDescriptorCount(), unix.getMaxFileDescriptorCount()))
            .filter(files -> files.limit > 0)
        : Optional.empty();
  }

  /** The lowest limit with which this process can take on the need. */
  public long needed(Need need) {
    return Math.max(open, PROGRAM_FILES) + WORKING_FILES + need.files();
  }

  public boolean fits(Need need) {
    return needed(need) <= limit;
  }

  /** The files that loads can still open. */
  public long free() {
    return Math.max(0, limit - needed(Need.NONE));
  }

  /** How to make room for a need that does not fit. */
  public String remedy(Need need) {
    long room = free() - need.others();
    return "raise the hard limit to "
        + (needed(need) / ROUND_LIMIT + 1) * ROUND_LIMIT
        + " (ulimit -n as root, LimitNOFILE in systemd, or --ulimit nofile in Docker)"
        + (room > 0
            ? ", or open at most " + room + " of the " + need.connections() + " connections"
            : "");
  }
}
