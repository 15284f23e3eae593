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

export const effectIds = (effects: Effect[] = []): string[] => effects.map(({ id }) => id);

/** Returns the IDs of the effects that the confirmation covers, and of those whose risk the user has `allowed`. */
export function acceptedEffects(preview?: Preview, allowed: string[] = []): string[] {
  const risks = [...(preview?.accepts ?? []), ...allowed];
  return effectIds(preview?.effects?.filter(({ risk = "" }) => risks.includes(risk)));
}

/** For a request that takes no IDs of effects, returns the members that accept what its preview has shown. */
const consents = (preview?: Preview): Record<string, boolean> =>
  Object.fromEntries(preview?.accepts.map((member) => [member, true]) ?? []);

export const started = ({ id }: Operation): Outcome => ({ next: link("operations", { name: id }) });

/** Returns a function that starts the operation once, however often it is called. */
export function starter(request: OperationRequest, preview?: Preview): () => Promise<Outcome> {
  const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
  const body = { ...request, ...consents(preview), reason: request.reason ?? "requested from the dashboard" };
  return () => post<Operation>("/v1/operations", body, { "Idempotency-Key": key }).then(started);
}
