import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { Login } from "./api";

/** Says which right this login lacks, and how to get a login that has it. */
export function MissingRight({ says, options }: { says: string; options: string }): VNode {
  if (!useContext(Login).name) return <p class="quiet loading">Loading…</p>;
  return (
    <>
      <p>{says} An operator can create a login that may:</p>
      <code class="command">{`ballast dashboard ${options}`.trim()}</code>
    </>
  );
}

export const NeedsOperator = ({ to }: { to: string }): VNode => (
  <MissingRight says={`A viewer may not ${to}.`} options="" />
);
