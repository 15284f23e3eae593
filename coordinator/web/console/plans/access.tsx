import type { Acl, Effect, QuotaChange, QuotaResult } from "api";
import type { Change, Preview } from "../parts/action";
import { post, remove } from "../parts/api";
import { count } from "../parts/layout";

const OPERATIONS =
  "READ WRITE DESCRIBE CREATE DELETE ALTER DESCRIBE_CONFIGS ALTER_CONFIGS IDEMPOTENT_WRITE CLUSTER_ACTION ALL";
const QUOTAS =
  "producer_byte_rate consumer_byte_rate request_percentage controller_mutation_rate connection_creation_rate";

export const resourceOf = (acl: Acl): string =>
  `${acl.resource} ${acl.name}${acl.pattern === "PREFIXED" ? " (prefix)" : ""}`;
export const ruleOf = (acl: Acl): string => `${acl.permission} ${acl.principal} to ${acl.operation} ${resourceOf(acl)}`;
export const entityOf = ({ user, client, ip }: QuotaChange): string =>
  [user && `user ${user}`, client && `client ID ${client}`, ip && `IP ${ip}`].filter(Boolean).join(", ");

export const deleteUser = (name: string): Change => ({
  label: "Delete user",
  preview: () => ({
    summary: `This deletes the user ${name} with its allow ACLs and quotas, and disconnects its clients.`,
    mustType: name,
    run: async () => {
      const done = await remove<{ message: string; warnings: string[]; not_enforced: string[] }>("/v1/users", { name });
      return { warnings: [done.message, ...done.not_enforced, ...done.warnings] };
    },
  }),
});

async function previewAcl(path: string, verb: string, acl: Acl): Promise<Preview> {
  const { effects } = await post<{ effects: Effect[] }>(`/v1/plan/${path}`, { acls: [acl] });
  return {
    summary: `This ${verb} the ACL: ${ruleOf(acl)}.`,
    warnings: effects.map(({ message }) => message),
    mustType: effects.some(({ kind }) => kind !== "warning") ? acl.name : undefined,
    run: () => post(`/v1/${path}`, { acls: [acl], accept_effects: effects.map(({ id }) => id) }),
  };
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
  preview: (values) => {
    const acl = {
      ...values,
      principal: values.principal?.includes(":") ? values.principal : `User:${values.principal}`,
    } as Acl;
    return previewAcl("acls", "adds", acl);
  },
};

export const removeAcl = (acl: Acl): Change => ({
  label: "Remove ACL",
  preview: () => previewAcl("acls/remove", "removes", acl),
});

async function previewQuota(entity: Omit<QuotaChange, "quotas">, key: string, value: number | null): Promise<Preview> {
  const change = { user: entity.user, client: entity.client, ip: entity.ip, quotas: { [key]: value } };
  const { warnings } = await post<QuotaResult>("/v1/quotas", { ...change, dry_run: true });
  const effect = value === null ? `removes ${key}` : `sets ${key} to ${count(value)} on each broker`;
  return { summary: `This ${effect} for ${entityOf(change)}.`, warnings, run: () => post("/v1/quotas", change) };
}

export const setQuota: Change = {
  label: "Set quota",
  fields: [
    { name: "user", label: "User", hint: "a name or <default>" },
    { name: "client", label: "Client ID", hint: "a name or <default>" },
    { name: "ip", label: "Or IP address" },
    { name: "key", label: "Quota", choices: QUOTAS.split(" ") },
    { name: "value", label: "Value", type: "number", required: true },
  ],
  preview: ({ key = "", value, ...entity }) => previewQuota(entity, key, Number(value)),
};

export const removeQuota = (row: Omit<QuotaChange, "quotas"> & { key: string }): Change => ({
  label: "Remove quota",
  preview: () => previewQuota(row, row.key, null),
});
