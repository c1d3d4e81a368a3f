/**
 * Scrapes the members' metrics in the Prometheus text format, retains those that help explain
 * benchmark results, and computes how they change over a run.
 *
 * <p>This package has its own parser because the Prometheus Java client only writes the format. The
 * other published parsers are scrapers from 2016 and their forks. Their latest releases depend on a
 * protobuf model from 2013, store histograms in a tree of strings and cannot skip unwanted metrics.
 * Parsing must be cheap because every member is scraped once per second, possibly on the machine
 * that also runs the members.
 *
 * <p>Must not depend on the load, its driver or how metrics affect a result.
 */
@NullMarked
package org.etcdbench.cluster.metrics;

import org.jspecify.annotations.NullMarked;
