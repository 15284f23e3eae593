import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import { type Format, withCode } from "./layout";

type ChartProps = {
  title: string;
  /** The times are in Unix seconds. */
  times: number[];
  series: Record<string, (number | null)[]>;
  format: Format;
  /** The axis reaches at least this value. A multiple of 1,024 selects binary steps. */
  top?: number;
  empty?: string;
};

const HEIGHT = 150;
const TONES = ["busy", "warn"];
// Steps of powers of two give exact labels for sizes.
const BINARY_STEPS = Array.from({ length: 50 }, (_, power) => 2 ** power);
const color = (name: string) => (): string => getComputedStyle(document.body).getPropertyValue(`--${name}`);

function optionsOf({ series, format, top = 4 }: ChartProps, width: number): uPlot.Options {
  const axis = { stroke: color("quiet"), grid: { stroke: color("line"), width: 1 }, ticks: { show: false } };
  const clock = (at: number): string => new Date(at * 1000).toLocaleTimeString("sv", { timeStyle: "short" });
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - 300), last] },
      y: { range: (_, _least, most) => [0, most > top ? most * 1.1 : top] },
    },
    axes: [
      { ...axis, size: 28, incrs: [60, 120, 300, 600, 1200, 1800], values: (_, ticks) => ticks.map(clock) },
      {
        ...axis,
        size: 72,
        space: 24,
        ...(top % 1024 === 0 && { incrs: BINARY_STEPS }),
        values: (_, ticks) => ticks.map(format),
      },
    ],
    series: [
      {},
      ...Object.keys(series).map((_, index) => ({ stroke: color(TONES[index]), width: 2, dash: index ? [6, 4] : [] })),
    ],
  };
}

export function Chart(props: ChartProps): VNode {
  const box = useRef<HTMLDivElement>(null);
  const columns = Object.values(props.series);
  const hasData = columns.some((values) => values.some((value) => value !== null));
  useEffect(() => {
    const parent = box.current;
    if (!parent) return;
    const plot = new uPlot(optionsOf(props, parent.clientWidth), [props.times, ...columns], parent);
    const resizing = new ResizeObserver(() => plot.setSize({ width: parent.clientWidth, height: HEIGHT }));
    const scheme = matchMedia("(prefers-color-scheme: dark)");
    resizing.observe(parent);
    scheme.onchange = () => plot.redraw();
    return () => {
      scheme.onchange = null;
      resizing.disconnect();
      plot.destroy();
    };
  });
  return (
    <figure>
      <figcaption class="asking">
        <strong>{props.title}</strong>
        {hasData &&
          Object.entries(props.series).map(([name, values], index) => (
            <span key={name} class={TONES[index]}>
              {index ? "╍" : "━"} {name} {props.format(values.at(-1))}
            </span>
          ))}
      </figcaption>
      {hasData ? (
        <div ref={box} class="plot" />
      ) : (
        <p class="quiet">{withCode(props.empty ?? "There are no measurements yet.")}</p>
      )}
    </figure>
  );
}
