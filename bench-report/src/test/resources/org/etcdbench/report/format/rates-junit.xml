<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench quick" tests="6" failures="0" errors="0" skipped="1" time="3600.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="etcd-bench version" value="0.1.0"/>
    <property name="etcd version" value="3.6.4, etcd on the PATH"/>
    <property name="Driver" value="lean, grpc-java 1.84.0, netty 4.2.17"/>
    <property name="Cluster" value="local: 3, 7 members"/>
    <property name="Host" value="8 CPUs (Sample CPU), 16.0 GiB memory, Linux 6.1.0 amd64, data on ext4"/>
    <property name="VM version" value="OpenJDK 64-Bit Server VM 17.0.15+6-Debian-1deb12u1"/>
    <property name="VM options" value="-Xmx1g"/>
    <property name="Profile" value="quick with runs=3"/>
    <property name="Started at" value="2026-01-31T12:00:00Z"/>
  </properties>
  <testcase classname="etcd-bench.quick" name="the result is complete" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.quick" name="there are enough runs for a decision" time="0.000">
    <skipped message="PRELIMINARY: 4 runs per test; a reliable result needs at least 5. For a reliable result, run: ./etcd-bench run quick --runs 5"/>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@2000/s members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="16.000">
    <system-out>
runs=4
requests=8000
errors=0
qps=2000.0
qps_error_pct=0.00
offered_per_sec=2000.0
latency_mean_ms=1.530
latency_p50_ms=1.440
latency_p90_ms=1.919
latency_p99_ms=2.632
latency_p999_ms=3.271
latency_max_ms=4.180
service_p99_ms=2.591
start_delay_p999_ms=0.210
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@62.5/s members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="16.000">
    <system-out>
runs=4
requests=250
errors=0
qps=62.5
qps_error_pct=0.00
offered_per_sec=62.5
latency_mean_ms=1.534
latency_p50_ms=1.448
latency_p90_ms=1.946
latency_p99_ms=2.623
latency_max_ms=3.254
service_p99_ms=2.560
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@500/s members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="16.000">
    <system-out>
runs=4
requests=2000
errors=0
qps=500.0
qps_error_pct=0.00
offered_per_sec=500.0
latency_mean_ms=1.528
latency_p50_ms=1.440
latency_p90_ms=1.917
latency_p99_ms=2.615
latency_max_ms=4.066
service_p99_ms=2.564
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@500/s poisson members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="16.000">
    <system-out>
runs=4
requests=2000
errors=0
qps=500.0
qps_error_pct=0.00
offered_per_sec=500.0
latency_mean_ms=1.534
latency_p50_ms=1.442
latency_p90_ms=1.943
latency_p99_ms=2.587
latency_max_ms=3.809
service_p99_ms=2.550
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
</testsuite>
