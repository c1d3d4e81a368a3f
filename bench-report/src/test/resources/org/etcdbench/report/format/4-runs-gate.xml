<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench gate quick" tests="11" failures="3" errors="0" skipped="1" time="0.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="Baseline" value="20260131T120000Z-quick"/>
  </properties>
  <testcase classname="etcd-bench.gate.quick" name="the result can be compared with the baseline" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <failure message="REGRESSION: worse" type="REGRESSION">626.1/s before, 484.0/s now 0.774x 0.743-0.810</failure>
    <system-out>
baseline=626.1/s
now=484.0/s
ratio=0.774x
95% CI=0.743-0.810
pairs=100% smaller
p=0.029
verdict=REGRESSION: worse
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <failure message="REGRESSION: worse" type="REGRESSION">4.047 ms before, 5.067 ms now 1.281x 1.202-1.379</failure>
    <system-out>
baseline=4.047 ms
now=5.067 ms
ratio=1.281x
95% CI=1.202-1.379
pairs=100% larger
p=0.029
verdict=REGRESSION: worse
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <system-out>
baseline=20959/s
now=20959/s
ratio=1.000x
95% CI=0.971-1.030
pairs=even
p=1.000
verdict=pass: the same
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <system-out>
baseline=11.65 ms
now=11.65 ms
ratio=1.000x
95% CI=0.954-1.048
pairs=even
p=1.000
verdict=pass: the same
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <system-out>
baseline=24798/s
now=33064/s
ratio=1.333x
95% CI=1.294-1.374
pairs=100% larger
p=0.029
verdict=improvement: better
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <system-out>
baseline=9.847 ms
now=7.385 ms
ratio=0.750x
95% CI=0.741-0.759
pairs=100% smaller
p=0.029
verdict=improvement: better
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
