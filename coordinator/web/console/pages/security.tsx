import type { Acl, Acls, Certificates, Effect, QuotaChange, QuotaResult, Quotas, UserList } from "api";
import type { VNode } from "preact";
import { Action, type Change, type Preview } from "../parts/action";
import { post, remove, useResource } from "../parts/api";
import { type Content, count, Loaded, Section, toned } from "../parts/layout";
import { Table } from "../parts/table";
import { ROTATIONS } from "../plans/staged";

const OPERATIONS =
  "READ WRITE DESCRIBE CREATE DELETE ALTER DESCRIBE_CONFIGS ALTER_CONFIGS IDEMPOTENT_WRITE CLUSTER_ACTION ALL";
const QUOTAS =
  "producer_byte_rate consumer_byte_rate request_percentage controller_mutation_rate connection_creation_rate";

const resourceOf = (acl: Acl): string => `${acl.resource} ${acl.name}${acl.pattern === "PREFIXED" ? " (prefix)" : ""}`;
const ruleOf = (acl: Acl): string => `${acl.permission} ${acl.principal} to ${acl.operation} ${resourceOf(acl)}`;
const entityOf = ({ user, client, ip }: QuotaChange): string =>
  [user && `user ${user}`, client && `client ID ${client}`, ip && `IP ${ip}`].filter(Boolean).join(", ");

function expiry(at: string): Content {
  const days = Math.floor((Date.parse(at) - Date.now()) / 86_400_000);
  if (Number.isNaN(days)) return at || "–";
  const text = `${at.slice(0, 10)}, ${days < 0 ? "expired" : `in ${plural(days, "day")}`}`;
  return days < 30 ? toned(days < 0 ? "bad" : "warn", text) : text;
}

const deleteUser = (name: string): Change => ({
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

const addAcl: Change = {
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

const removeAcl = (acl: Acl): Change => ({
  label: "Remove ACL",
  preview: () => previewAcl("acls/remove", "removes", acl),
});

async function previewQuota(entity: Omit<QuotaChange, "quotas">, key: string, value: number | null): Promise<Preview> {
  const change = { user: entity.user, client: entity.client, ip: entity.ip, quotas: { [key]: value } };
  const { warnings } = await post<QuotaResult>("/v1/quotas", { ...change, dry_run: true });
  const effect = value === null ? `removes ${key}` : `sets ${key} to ${count(value)} on each broker`;
  return { summary: `This ${effect} for ${entityOf(change)}.`, warnings, run: () => post("/v1/quotas", change) };
}

const setQuota: Change = {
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

export function Security(): VNode {
  return (
    <>
      <Section
        title="Users"
        actions={
          <span class="quiet">
            A browser gets no credentials. Use <code>ballast user create</code> to add a user.
          </span>
        }
      >
        <Loaded from={useResource<UserList>("/v1/users", 10)}>
          {({ users }) => (
            <Table
              rows={users}
              step={10}
              empty="There are no users."
              columns={[
                ["User", (user) => user.name],
                ["Password", (user) => (user.has_password ? "yes" : "no")],
                ["Certificate expires", (user) => expiry(user.certificate_ends)],
                ["", (user) => <Action {...deleteUser(user.name)} />, "number"],
              ]}
            />
          )}
        </Loaded>
      </Section>
      <Section title="ACLs" actions={<Action {...addAcl} />}>
        <Loaded from={useResource<Acls>("/v1/acls", 10)}>
          {({ acls }) => (
            <Table
              rows={acls.toSorted((a, b) => (a.principal + ruleOf(a)).localeCompare(b.principal + ruleOf(b)))}
              step={10}
              empty="There are no ACLs."
              columns={[
                ["Principal", (acl) => acl.principal],
                ["Permission", (acl) => (acl.permission === "DENY" ? toned("bad", "DENY") : "ALLOW"), "short"],
                ["Operation", (acl) => acl.operation, "short"],
                ["Resource", resourceOf],
                ["Host", (acl) => acl.host, "short"],
                ["", (acl) => <Action {...removeAcl(acl)} />, "number"],
              ]}
            />
          )}
        </Loaded>
      </Section>
      <Section title="Quotas" actions={<Action {...setQuota} />}>
        <Loaded from={useResource<Quotas>("/v1/quotas", 10)}>
          {({ quotas }) => (
            <Table
              rows={quotas
                .toSorted((a, b) => entityOf(a).localeCompare(entityOf(b)))
                .flatMap((entity) => Object.entries(entity.quotas).map(([key, value]) => ({ ...entity, key, value })))}
              step={10}
              empty="There are no quotas."
              columns={[
                ["Applies to", entityOf],
                ["Quota", (row) => row.key],
                ["Value", (row) => count(row.value), "number"],
                [
                  "",
                  (row) => <Action label="Remove quota" preview={() => previewQuota(row, row.key, null)} />,
                  "number",
                ],
              ]}
            />
          )}
        </Loaded>
      </Section>
      <Section title="Certificates" actions={ROTATIONS.map((change) => <Action key={change.label} {...change} />)}>
        <Loaded from={useResource<Certificates>("/v1/certificates", 60)}>
          {({ certificates }) => (
            <Table
              rows={certificates.toSorted((a, b) => a.ends.localeCompare(b.ends))}
              step={10}
              columns={[
                ["Certificate", (one) => one.name],
                ["Expires", (one) => expiry(one.ends)],
                [
                  "Presented on its ports",
                  (one) =>
                    Object.entries(one.served ?? {})
                      .map((entry) => entry.join(": "))
                      .join(", "),
                ],
              ]}
            />
          )}
        </Loaded>
      </Section>
    </>
  );
}
