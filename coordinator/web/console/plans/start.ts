import type { Blocker, Operation, OperationRequest } from "api";
import { post } from "../parts/api";
import type { Field } from "../parts/form";
import { link } from "../parts/route";

export const REASON: Field = { name: "reason", label: "Reason", hint: "optional" };

export const hasZooKeeper = (): boolean => Boolean(latest.snapshot?.cluster.zookeeper.wanted);

/** Returns the roles that this cluster's nodes have. */
export const roles = (): string[] =>
  ["kafka", "controller", "zookeeper"].filter((role) => latest.snapshot?.nodes.some((node) => node.role === role));

export const messagesOf = (blockers: Blocker[] = []): string[] => [
  ...new Set(blockers.map(({ code, message }) => `${message} (${code})`)),
];

export function watch({ id }: Operation): void {
  location.hash = link("operations", { name: id });
}

/** Returns a function that starts the operation once, however often it is called. */
export function starter(request: OperationRequest): () => Promise<void> {
  const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
  const reason = request.reason ?? "requested from the dashboard";
  return () => post<Operation>("/v1/operations", { ...request, reason }, { "Idempotency-Key": key }).then(watch);
}
