package org.etcdbench.cluster.ssh;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host that can run a member.
 *
 * @param name how results and messages call it
 * @param host a host name, an IP address or an alias from the SSH configuration
 * @param user null to let ssh decide
 * @param port null to let ssh decide
 * @param identityFile a private key on this machine; null to let ssh decide
 * @param address for etcd traffic; null for the address on which the host accepts the SSH
 *     connection
 * @param directory an existing directory on the host; null for a directory below the user's home
 * @param zone a label for the result; null for none
 */
public record SshHost(
    String name,
    String host,
    @Nullable String user,
    @Nullable Integer port,
    @Nullable String identityFile,
    @Nullable String address,
    @Nullable String directory,
    @Nullable String zone) {
  static final int MAX_PORT = 65_535;

  /** Excludes leading hyphens and characters that are special to a shell or to ssh. */
  private static final Pattern HOST =
      Pattern.compile(
          "[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}|[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]{0,40}");

  private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]{0,255}");
  private static final Pattern LABEL =
      Pattern.compile("[\\p{L}\\p{N}_\\[:][\\p{L}\\p{N}_.:/@\\[\\] -]{0,299}");
  private static final Pattern PATH = Pattern.compile("[^\\p{Cntrl}]{1,1000}");

  /**
   * Checks every part.
   *
   * @throws IllegalArgumentException if one is not valid
   */
  public SshHost {
    require("a host", host, HOST, "a host name, an SSH alias or an IP address");
    require("a host's name", name, LABEL, "a name of letters, digits and hyphens");
    require("a user", user, USER, "a login name");
    require("address", address, HOST, "an IP address or a host name, without a port");
    require("zone", zone, LABEL, "a name of letters, digits and hyphens");
    require("dir", directory, PATH, "a path on one line");
    require("a key file", identityFile, PATH, "a path on one line");
    if (port != null && (port < 1 || port > MAX_PORT)) {
      throw new IllegalArgumentException("a port must be 1.." + MAX_PORT + ", got: " + port);
    }
  }

  private static void require(String what, @Nullable String value, Pattern form, String expected) {
    if (value != null && !form.matcher(value).matches()) {
      throw new IllegalArgumentException(
          what + " must be " + expected + ", got: " + HostLine.shown(value));
    }
  }

  /** Returns a copy that uses this directory if the host specifies none. */
  public SshHost withDefaultDirectory(String otherwise) {
    return new SshHost(
        name,
        host,
        user,
        port,
        identityFile,
        address,
        directory == null ? otherwise : directory,
        zone);
  }

  SshHost named(String other) {
    return new SshHost(other, host, user, port, identityFile, address, directory, zone);
  }
}
