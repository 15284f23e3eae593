import type { VNode } from "preact";

type Line = { sign: " " | "-" | "+"; text: string };

const CONTEXT_LINES = 3;
// Beyond this size of the table, the differing middle is shown as removed and added in full.
const MOST_CELLS = 4_000_000;

const signed = (sign: Line["sign"], texts: string[]): Line[] => texts.map((text) => ({ sign, text }));

/** Keeps the longest common subsequence. */
function aligned(old: string[], next: string[]): Line[] {
  if (old.length * next.length > MOST_CELLS) return [...signed("-", old), ...signed("+", next)];
  const common = Array.from({ length: old.length + 1 }, () => new Uint16Array(next.length + 1));
  for (let i = old.length - 1; i >= 0; i--)
    for (let j = next.length - 1; j >= 0; j--)
      common[i][j] = old[i] === next[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  const lines: Line[] = [];
  let [i, j] = [0, 0];
  while (i < old.length && j < next.length) {
    const sign = old[i] === next[j] ? " " : common[i + 1][j] >= common[i][j + 1] ? "-" : "+";
    lines.push({ sign, text: sign === "+" ? next[j] : old[i] });
    if (sign !== "+") i++;
    if (sign !== "-") j++;
  }
  return [...lines, ...signed("-", old.slice(i)), ...signed("+", next.slice(j))];
}

function compared(before: string, after: string): Line[] {
  const [old, next] = [before, after].map((text) => text.trimEnd().split("\n"));
  const shorter = Math.min(old.length, next.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === next[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === next.at(-1 - tail)) tail++;
  return [
    ...signed(" ", old.slice(0, head)),
    ...aligned(old.slice(head, old.length - tail), next.slice(head, next.length - tail)),
    ...signed(" ", old.slice(old.length - tail)),
  ];
}

/** Shows the lines that differ between two texts, with a few lines around them. */
export function Difference({ before, after }: { before: string; after: string }): VNode {
  const lines = compared(before, after);
  const isShown = lines.map((_, index) =>
    lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1).some(({ sign }) => sign !== " "),
  );
  if (!isShown.includes(true)) return <p class="quiet">There is no difference.</p>;
  return (
    <pre class="mono difference">
      {lines.map(({ sign, text }, index) => {
        if (!isShown[index]) return isShown[index - 1] === false ? null : <span key={index}>{"  …\n"}</span>;
        const Tag = ({ " ": "span", "-": "del", "+": "ins" } as const)[sign];
        return <Tag key={index}>{`${sign} ${text}\n`}</Tag>;
      })}
    </pre>
  );
}
