import type { Effect, Operation, OperationRequest, Preview } from "api";
import type { Outcome } from "../parts/action";
import { post } from "../parts/api";
import type { Field } from "../parts/form";
import { link } from "../parts/route";

export const REASON: Field = { name: "reason", label: "Reason", hint: "optional", maxLength: 900 };

export const hasZooKeeper = (): boolean => Boolean(latest.snapshot?.cluster.zookeeper.wanted);

/** Returns the roles that this cluster's nodes have. */
export const roles = (): string[] =>
  ["kafka", "controller", "zookeeper"].filter((role) => latest.snapshot?.nodes.some((node) => node.role === role));

/** Returns the members with which a request accepts what its preview has shown. */
export const consents = (preview?: Preview): Record<string, boolean> =>
  Object.fromEntries(preview?.accepts.map((member) => [member, true]) ?? []);

export const effectIds = (effects: Effect[] = []): string[] => effects.map(({ id }) => id);

export const started = ({ id }: Operation): Outcome => ({ next: link("operations", { name: id }) });

/** Returns a function that starts the operation once, however often it is called. */
export function starter(request: OperationRequest, preview?: Preview): () => Promise<Outcome> {
  const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
  const body = { ...request, ...consents(preview), reason: request.reason ?? "requested from the dashboard" };
  return () => post<Operation>("/v1/operations", body, { "Idempotency-Key": key }).then(started);
}
