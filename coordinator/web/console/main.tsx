import "../vendor/uplot/index.css";
import "./console.css";
import type { Caller } from "api";
import { type FunctionComponent, render, type VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { Configuration } from "./pages/configuration";
import { Events } from "./pages/events";
import { Group, Groups } from "./pages/groups";
import { LoadCharts } from "./pages/load";
import { NodeList, NodePage } from "./pages/nodes";
import { OperationList, OperationPage, Progress } from "./pages/operations";
import { TopicRecords } from "./pages/records";
import { Security } from "./pages/security";
import { Topic, Topics } from "./pages/topics";
import { Login, useEvent, useIsOperator, useResource } from "./parts/api";
import { Section, toned } from "./parts/layout";
import { Notices } from "./parts/notices";
import { currentRoute, link } from "./parts/route";

/** page.js draws most of the overview, below what this returns. */
function Overview(): VNode | null {
  useEvent("snapshot");
  useLayoutEffect(() => {
    byId("live").hidden = false;
    render(<LoadCharts />, byId("charts"));
    return () => {
      byId("live").hidden = true;
      render(null, byId("charts"));
    };
  }, []);
  const operation = latest.snapshot?.operation;
  return operation && !operation.ended ? <Progress operation={operation} /> : null;
}

/** `One` is shown when the URL has a name. */
type Page = {
  path: string;
  title?: string;
  All: FunctionComponent;
  One?: FunctionComponent<{ name: string }>;
  forOperators?: boolean;
};

const PAGES: Page[] = [
  { path: "", title: "Overview", All: Overview },
  { path: "nodes", title: "Nodes", All: NodeList, One: NodePage },
  { path: "topics", title: "Topics", All: Topics, One: Topic },
  { path: "records", All: Topics, One: TopicRecords },
  { path: "groups", title: "Groups", All: Groups, One: Group },
  { path: "operations", title: "Operations", All: OperationList, One: OperationPage },
  { path: "configuration", title: "Configuration", All: Configuration, forOperators: true },
  { path: "security", title: "Security", All: Security },
  { path: "events", title: "Events", All: Events },
];

function Navigation({ page, caller }: { page: string; caller: Caller }): VNode {
  useEvent("snapshot");
  const isOperator = useIsOperator();
  const { health, operation } = latest.snapshot ?? {};
  const badges: Record<string, VNode | false | null | undefined> = {
    "": health && health.verdict !== "OK" && toned(health.verdict === "UNSAFE" ? "bad" : "warn", health.verdict),
    operations:
      operation && !operation.ended && toned(operation.state === "HALTED" ? "bad" : "busy", operationState(operation)),
  };
  return (
    <nav aria-label="Pages">
      {PAGES.filter(({ title, forOperators }) => title && (isOperator || !forOperators)).map(({ path, title }) => (
        <a key={path} href={link(path)} aria-current={path === page}>
          {title} {badges[path]}
        </a>
      ))}
      <span class="quiet">
        {caller.name === caller.role ? caller.name : caller.name && `${caller.name} (${caller.role})`}
      </span>
      <button type="button" onClick={logOut}>
        Log out
      </button>
    </nav>
  );
}

function Console(): VNode {
  useEvent("hashchange");
  const caller = useResource<Caller>("/v1/whoami", 15).data ?? { name: "", role: "viewer" };
  const {
    page,
    query: { name },
  } = currentRoute();
  const { All, One } = PAGES.find(({ path }) => path === page) ?? {};
  const place = link(page, { name });
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each new page starts at its top.
  useLayoutEffect(() => {
    byId("page").focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [place]);
  return (
    <Login.Provider value={caller}>
      <Navigation page={page} caller={caller} />
      <Notices />
      <div id="page" key={place} data-place={place} tabIndex={-1}>
        {One && name !== undefined ? <One name={name} /> : All ? <All /> : <Section title="There is no such page" />}
      </div>
    </Login.Provider>
  );
}

// The console makes no requests without a login. The same element is not rendered again.
const root = <Console />;
addEventListener("snapshot", () => render(latest.snapshot && root, byId("console")));
