import type { Health } from "api";
import type { VNode } from "preact";
import { useResource } from "./api";
import { Notes } from "./layout";

/** Shows the health findings that name this topic or consumer group. */
export function FindingsAbout({ kind, name }: { kind: "topics" | "groups"; name: string }): VNode {
  const findings = useResource<Health>("/v1/health").data?.findings ?? [];
  return (
    <Notes
      tone="warn"
      of={findings
        .filter((finding) => finding[kind]?.includes(name))
        .map(({ code, message, next_step }) => `${code}: ${message}. Next step: ${next_step}.`)}
    />
  );
}
