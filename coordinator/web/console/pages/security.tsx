import type { Acls, Certificates, Quotas, UserList } from "api";
import type { VNode } from "preact";
import { Action } from "../parts/action";
import { useResource } from "../parts/api";
import { type Content, count, Loaded, Section, toned } from "../parts/layout";
import { Table } from "../parts/table";
import { addAcl, deleteUser, entityOf, removeAcl, removeQuota, resourceOf, ruleOf, setQuota } from "../plans/access";
import { ROTATIONS } from "../plans/staged";

function expiry(at: string): Content {
  const days = Math.floor((Date.parse(at) - Date.now()) / 86_400_000);
  if (Number.isNaN(days)) return at || "–";
  const text = `${at.slice(0, 10)}, ${days < 0 ? "expired" : `in ${plural(days, "day")}`}`;
  return days < 30 ? toned(days < 0 ? "bad" : "warn", text) : text;
}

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
                ["", (row) => <Action {...removeQuota(row)} />, "number"],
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
