import type { LoadHistory, LoadSample } from "api";
import type { VNode } from "preact";
import { useResource } from "../parts/api";
import { Chart } from "../parts/chart";
import { count, Loaded, percent, rate, Section } from "../parts/layout";

export function LoadCharts(): VNode {
  return (
    <Section title="The last hour">
      <Loaded from={useResource<LoadHistory>("/v1/usage/history")}>
        {({ samples }) => {
          const times = samples.map((sample) => sample.at);
          const of = (key: keyof LoadSample): (number | null)[] => samples.map((sample) => sample[key]);
          return (
            <div class="charts">
              <Chart
                title="Throughput"
                times={times}
                series={{ in: of("bytes_in"), out: of("bytes_out") }}
                format={rate}
                top={4096}
              />
              <Chart
                title="Canary latency in ms"
                times={times}
                series={{ slowest: of("canary_ms") }}
                format={count}
                empty="The canary has not probed a broker yet, or `canary.enabled` is false."
              />
              <Chart
                title="Under-replicated partitions"
                times={times}
                series={{ now: of("under_replicated") }}
                format={count}
              />
              <Chart
                title="Fullest disk"
                times={times}
                series={{ now: of("disk_percent") }}
                format={percent}
                top={100}
              />
            </div>
          );
        }}
      </Loaded>
    </Section>
  );
}
