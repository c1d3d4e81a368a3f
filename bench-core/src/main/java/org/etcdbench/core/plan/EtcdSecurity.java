package org.etcdbench.core.plan;

/**
 * The security settings of managed members.
 *
 * @param tls whether they use TLS and require client certificates
 * @param auth whether they require a user name and password
 */
public record EtcdSecurity(boolean tls, boolean auth) {
  /** No TLS and no authentication. */
  public static final EtcdSecurity NONE = new EtcdSecurity(false, false);
}
