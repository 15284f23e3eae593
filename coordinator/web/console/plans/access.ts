import type { Acl, CreatedAcls, PreviewAnswer, QuotaChange, QuotaResult } from "api";
import type { Change, Plan } from "../parts/action";
import { post, remove } from "../parts/api";
import { effectIds } from "./start";

const OPERATIONS =
  "READ WRITE DESCRIBE CREATE DELETE ALTER DESCRIBE_CONFIGS ALTER_CONFIGS IDEMPOTENT_WRITE CLUSTER_ACTION ALL";
const QUOTAS =
  "producer_byte_rate consumer_byte_rate request_percentage controller_mutation_rate connection_creation_rate";

type Entity = Omit<QuotaChange, "quotas">;

export const resourceOf = (acl: Acl): string =>
  `${acl.resource} ${acl.name}${acl.pattern === "PREFIXED" ? " (prefix)" : ""}`;
export const ruleOf = (acl: Acl): string => `${acl.permission} ${acl.principal} to ${acl.operation} ${resourceOf(acl)}`;
export const entityOf = ({ user, client, ip }: Entity): string =>
  [user && `user ${user}`, client && `client ID ${client}`, ip && `IP ${ip}`].filter(Boolean).join(", ");

export const deleteUser = (name: string): Change => ({
  label: "Delete user",
  object: name,
  plan: async () => ({
    ...(await post<PreviewAnswer>("/v1/plan/users/delete", { name })),
    mustType: name,
    run: async () => {
      const done = await remove<{ message: string; warnings: string[]; not_enforced: string[] }>("/v1/users", { name });
      return { done: done.message, warnings: [...done.not_enforced, ...done.warnings] };
    },
  }),
});

async function planAcl(path: string, acl: Acl): Promise<Plan> {
  const { preview, effects } = await post<CreatedAcls>(`/v1/plan/${path}`, { acls: [acl] });
  const mustType = effects?.some(({ kind }) => kind !== "warning") ? acl.name : undefined;
  return { preview, mustType, run: () => post(`/v1/${path}`, { acls: [acl], accept_effects: effectIds(effects) }) };
}

export const addAcl: Change = {
  label: "Add ACL",
  fields: [
    { name: "principal", label: "Principal", hint: "User:billing", required: true },
    { name: "permission", label: "Permission", choices: ["ALLOW", "DENY"] },
    { name: "operation", label: "Operation", choices: OPERATIONS.split(" ") },
    { name: "resource", label: "Resource type", choices: ["TOPIC", "GROUP", "TRANSACTIONAL_ID", "CLUSTER"] },
    { name: "name", label: "Resource name", hint: "orders, * or kafka-cluster", required: true },
    { name: "pattern", label: "Pattern", choices: ["LITERAL", "PREFIXED"] },
    { name: "host", label: "Client IP address", hint: "*" },
  ],
  plan: ({ principal = "", ...values }) =>
    planAcl("acls", { ...values, principal: principal.includes(":") ? principal : `User:${principal}` } as Acl),
};

export const removeAcl = (acl: Acl): Change => ({
  label: "Remove ACL",
  object: ruleOf(acl),
  plan: () => planAcl("acls/remove", acl),
});

async function planQuota({ user, client, ip }: Entity, key: string, value: string | null): Promise<Plan> {
  const change = {
    user: user ?? undefined,
    client: client ?? undefined,
    ip: ip ?? undefined,
    quotas: { [key]: value },
  };
  const { preview } = await post<QuotaResult>("/v1/quotas", { ...change, dry_run: true });
  return { preview, run: () => post("/v1/quotas", change) };
}

export const setQuota: Change = {
  label: "Set quota",
  fields: [
    { name: "user", label: "User", hint: "a name or <default>" },
    { name: "client", label: "Client ID", hint: "a name or <default>" },
    { name: "ip", label: "Or IP address" },
    { name: "key", label: "Quota", choices: QUOTAS.split(" ") },
    { name: "value", member: "quotas", label: "Value", hint: "10MB/s or 0.5", required: true },
  ],
  plan: ({ key = "", value = "", ...entity }) => planQuota(entity, key, value),
};

export const removeQuota = (row: Entity & { key: string }): Change => ({
  label: "Remove quota",
  object: entityOf(row),
  plan: () => planQuota(row, row.key, null),
});
