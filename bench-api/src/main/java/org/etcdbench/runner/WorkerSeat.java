package org.etcdbench.runner;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.workload.WorkerShare;

/**
 * The place of this process among the workers of a run.
 *
 * @param rendezvous the etcd where the workers meet; empty for the measured cluster
 * @param runName shared by all workers; empty for the profile's name
 * @param patience how long to wait for the other workers
 * @param build identifies this program; all workers must run the same one
 */
public record WorkerSeat(
    WorkerShare share,
    List<URI> rendezvous,
    Optional<String> runName,
    Duration patience,
    String build) {}
