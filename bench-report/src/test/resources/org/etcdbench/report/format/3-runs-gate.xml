<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench gate quick" tests="11" failures="1" errors="0" skipped="7" time="0.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="Baseline" value="20260131T120000Z-quick"/>
  </properties>
  <testcase classname="etcd-bench.gate.quick" name="the result can be compared with the baseline" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 630.3/s before, 486.4/s now 0.773x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=630.3/s
now=486.4/s
ratio=0.773x
pairs=100% smaller
p=0.100
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 4.043 ms before, 5.059 ms now 1.285x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=4.043 ms
now=5.059 ms
ratio=1.285x
pairs=100% larger
p=0.100
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 20966/s before, 20966/s now 1.000x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=20966/s
now=20966/s
ratio=1.000x
pairs=even
p=1.000
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 11.58 ms before, 11.58 ms now 1.000x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=11.58 ms
now=11.58 ms
ratio=1.000x
pairs=even
p=1.000
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 25024/s before, 33366/s now 1.333x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=25024/s
now=33366/s
ratio=1.333x
pairs=100% larger
p=0.100
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <skipped message="inconclusive: too few runs (needs 5 runs): 9.880 ms before, 7.410 ms now 0.750x; that many runs per side give an 80% chance of detecting a difference as large as the tolerance"/>
    <system-out>
baseline=9.880 ms
now=7.410 ms
ratio=0.750x
pairs=100% smaller
p=0.100
verdict=inconclusive: too few runs (needs 5 runs)
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <failure message="TOO MANY: more than 0.1%" type="ERRORS">0% before, 0.4% now</failure>
    <system-out>
baseline=0%
now=0.4%
verdict=TOO MANY: more than 0.1%
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <system-out>
baseline=0%
now=0%
verdict=pass
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <system-out>
baseline=0%
now=0%
verdict=pass
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=5" time="0.000">
    <skipped message="not checked: missing from the baseline"/>
  </testcase>
</testsuite>
