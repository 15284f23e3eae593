"use strict";

const SVG = "http://www.w3.org/2000/svg";
const ANSWER_MS = 40000; // the server gives up earlier; what takes longer waits in this browser for other tabs' streams
const SLEPT_MS = 2000;

// tone: the colour; path: the shape, drawn in 16 x 16; words: what it means.
const SHAPES = {
  check: { tone: "good", path: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1zm-1.2 10L3.6 7.8 5 6.4l1.8 1.8L11 4l1.4 1.4z", words: "Serving or healthy" },
  half: { tone: "busy", path: "M8 1a7 7 0 1 0 0 14V13A5 5 0 0 1 8 3zm0 0v14a7 7 0 0 0 0-14z", words: "Preparing, starting or recovering" },
  down: { tone: "busy", path: "M6 1h4v6h4l-6 8-6-8h4z", words: "Draining before a shutdown" },
  square: { tone: "unknown", path: "M2 2h12v12H2zm2 2v8h8V4z", words: "Stopped" },
  triangle: { tone: "warn", path: "M8 1l7 13H1zM7 6v4h2V6zm0 5v2h2v-2z", words: "Warning: not ready, or waiting before the next start attempt" },
  octagon: { tone: "bad", path: "M5 1h6l4 4v6l-4 4H5l-4-4V5zm0 4v6h2V5zm4 0v6h2V5z", words: "Start blocked (HELD) or frozen until the cause is fixed" },
  cross: { tone: "bad", path: "M3 1l5 5 5-5 2 2-5 5 5 5-2 2-5-5-5 5-2-2 5-5-5-5z", words: "Unsafe: data cannot be written or read, or the next failure may lose data" },
  diamond: { tone: "unknown", path: "M8 0l8 8-8 8-8-8zM7 11v2h2v-2zM6 5v1h1.5a.7.7 0 1 1 1 .8L7 8v2h2V8.600a2.500 2.500 0 1 0-3-3.600z", words: "Unknown: never seen, or not seen recently" },
  dot: { tone: "busy", path: "M7 2h2v2H7zM6 6h3v6h2v2H5v-2h2V8H6z", words: "Information" },
};
const STATES = { SERVING: "check", PREPARING: "half", STARTING: "half", RECOVERING: "half", DRAINING: "down",
  STOPPED: "square", BACKOFF: "triangle", HELD: "octagon", FROZEN: "octagon" };
const VERDICTS = { OK: "check", DEGRADED: "triangle", UNSAFE: "cross", UNKNOWN: "diamond" };
const ANSWERS = { yes: ["check", "Yes"], no: ["cross", "No"], unknown: ["diamond", "Unknown, so treat it as unsafe"] };
const SEVERITIES = { info: "dot", unknown: "diamond", warning: "triangle", critical: "cross" };

const byId = (id) => document.getElementById(id);

// element("p", {class: "x"}, "text", child, ...); texts go in as text, never as markup.
function element(name, attributes, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (value !== null && value !== undefined) made.setAttribute(key, value);
  }
  made.append(...children.filter((child) => child !== null && child !== ""));
  return made;
}

function shape(name) {
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("class", `shape ${SHAPES[name].tone}`);
  svg.setAttribute("data-shape", name);
  svg.setAttribute("aria-hidden", "true"); // the word beside it says the same
  const path = document.createElementNS(SVG, "path");
  path.setAttribute("d", SHAPES[name].path);
  path.setAttribute("fill", "currentColor");
  path.setAttribute("fill-rule", "evenodd");
  svg.append(path);
  return svg;
}

function seconds(value) {
  if (value < 10) return `${value.toFixed(1)} s`;
  if (value < 120) return `${Math.round(value)} s`;
  return value < 7200 ? `${Math.round(value / 60)} min` : `${Math.round(value / 3600)} h`;
}
// Rounds like rounded_size() in common/base/units.cpp, so that sizes agree with the coordinator's messages.
function size(bytes) {
  if (bytes < 2 ** 20) return `${Math.floor(bytes / 2 ** 10)} KiB`;
  return bytes < 2 ** 30 ? `${Math.floor(bytes / 2 ** 20)} MiB` : `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}
const plural = (count, one, many = `${one}s`) => `${count} ${count === 1 ? one : many}`;
const terms = (rows) => rows.map(([term, value]) =>
  element("div", {}, element("dt", {}, term), element("dd", {}, value)));
const withCode = (message) => message.split(/`([^`]+)`/).map((part, index) => (index % 2 ? element("code", {}, part) : part));
const operationState = ({ state, code }) => (state === "PAUSED" && code === "DRAINED" ? code : state);
const blockerItem = ({ code, message }) => element("li", {}, element("span", { class: "code" }, code), " ", ...withCode(message));
const known = (value) => (value === null || value === undefined ? "unknown" : String(value));

// The browser's clock that never jumps stands still while a laptop sleeps: what was missed is added.
let slept = 0;
let offset = Date.now() - performance.now();
const now = () => performance.now() + slept;
function hasSlept() {
  const missed = Date.now() - performance.now() - offset;
  offset += missed;
  slept += missed > SLEPT_MS ? missed : 0;
  return missed > SLEPT_MS;
}

// What was heard last, and when.
const latest = { snapshot: null, ages: null, at: 0 };
let announced = "";

function announce(text) {
  if (text !== announced) {
    announced = text;
    byId("announcement").textContent = text;
  }
}

/* ---- the login's second secret ---- */

const WANTED = "ballast_wanted";
const WANTED_MS = 15 * 60 * 1000;

// A login link usually opens in a new tab, so the URL that asked for the login waits in the storage of all tabs.
function rememberWanted() {
  if (location.hash.startsWith("#/")) localStorage.setItem(WANTED, `${Date.now()} ${location.hash}`);
}

function takeWanted() {
  const [at, hash = ""] = (localStorage.getItem(WANTED) || "").split(" ");
  localStorage.removeItem(WANTED);
  return Date.now() - Number(at) < WANTED_MS ? hash : "";
}

// The login puts it behind the address, as "#ballast_session_CLUSTER=SECRET". Unlike the cookie, other ports never get it.
const [loginName, loginSecret] = location.hash.slice(1).split("=");
if (loginSecret && loginName.startsWith("ballast_session")) {
  history.replaceState(null, "", location.pathname + takeWanted());
  localStorage.setItem(loginName, loginSecret);
}

const secretName = () => `ballast_session_${latest.snapshot ? latest.snapshot.health.cluster : ""}`;
const pageSecret = () => localStorage.getItem(secretName()) || "page";

/* ---- the verdict ---- */

// As the plan of a roll has it.
function restartWords({ restart_blockers }) {
  const nodes = [...new Set(restart_blockers.map((blocker) => blocker.node))];
  if (!nodes.length) return "All nodes can be restarted safely now, one after another.";
  const rest = nodes.length - 6;
  return `Not safe to restart now: ${nodes.slice(0, 6).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}. To see why, open the node in the cluster map.`;
}

function quorumWords({ serving, wanted, unknown }, verb) {
  if (unknown && !serving) return "unknown";
  return `${serving} of ${wanted} ${verb}${unknown ? `, ${unknown} unknown` : ""}`;
}

function showVerdict({ health, cluster }) {
  const name = VERDICTS[health.verdict] || "diamond";
  byId("verdict").className = SHAPES[name].tone;
  byId("verdict").dataset.verdict = health.verdict;
  byId("verdict-shape").replaceChildren(shape(name));
  byId("verdict-word").textContent = health.verdict;
  byId("restart").textContent = restartWords(health);
  const partitions = cluster.partitions;
  const of = (key) => (partitions ? known(partitions[key]) : "unknown");
  const figures = [
    ["Brokers", `${known(cluster.brokers.registered)} of ${cluster.brokers.wanted} registered`],
    ["Active controller", known(cluster.controller)],
    ...(cluster.zookeeper.wanted
      ? [["ZooKeeper", quorumWords(cluster.zookeeper, "serving")],
        ["ZooKeeper leader", known(cluster.zookeeper.leader)]]
      : [["Controllers", quorumWords(cluster.controllers, "voting")]]),
    ["Topics", known(cluster.topics)],
    ["Partitions", of("total")],
  ];
  byId("figures").replaceChildren(...terms(figures));
  const counts = [["offline", "Offline", "cross"], ["under_min_isr", "Under min ISR", "cross"],
    ["at_min_isr", "At min ISR", "triangle"], ["under_replicated", "Under-replicated", "triangle"],
    ["reassigning", "Reassigning", "dot"]];
  byId("counts").replaceChildren(...counts.map(([key, term, mark]) => {
    const drawn = !partitions || partitions[key] === null ? "diamond" : partitions[key] ? mark : null;
    return element("div", { "data-count": key, class: drawn ? "some" : null }, element("dt", {}, term),
      element("dd", { class: drawn ? SHAPES[drawn].tone : "quiet" }, of(key), drawn ? shape(drawn) : ""));
  }));
}

function partitionList(finding, open) {
  if (!finding.partitions.length) return "";
  const rest = finding.partition_count - finding.partitions.length;
  return element("details", { open: open ? "" : null },
    element("summary", {}, plural(finding.partition_count, "partition")),
    element("ul", {}, ...finding.partitions.map((name) => element("li", { class: "tag" }, name)),
      rest > 0 ? element("li", {}, `and ${rest} more`) : ""));
}

function findingItem(finding, open) {
  const follows = Number.isInteger(finding.caused_by);
  return element("li", { class: follows ? "consequence" : null, "data-code": finding.code, "data-shown": JSON.stringify(finding) },
    shape(SEVERITIES[finding.severity] || "diamond"),
    element("div", {},
      element("p", {}, element("span", { class: "code" }, finding.code), " ",
        element("span", { class: "quiet" }, finding.severity, follows ? ", as a result" : ""), " ",
        finding.about_application ? element("span", { class: "tag" }, "applications") : "",
        finding.blocks_restart ? element("span", { class: "tag" }, "blocks restarts") : ""),
      element("p", {}, ...withCode(finding.message)),
      finding.next_step ? element("p", { class: "next" }, element("strong", {}, "Next step: "), ...withCode(finding.next_step)) : "",
      partitionList(finding, open)));
}

// A cause and its consequences take the place of the most severe of them.
function causesFirst(findings) {
  const causes = new Set(findings.map((finding, index) => finding.caused_by ?? index));
  return [...causes].flatMap((cause) => [findings[cause], ...findings.filter((one) => one.caused_by === cause)]);
}

// Only what has changed is made anew: else what has the focus, or is being copied, would be lost.
function showFindings(bySeverity) {
  const findings = causesFirst(bySeverity);
  byId("why").hidden = findings.length === 0;
  const items = [...byId("findings").children];
  const open = new Set(items.filter((item) => item.querySelector("details[open]")).map((item) => item.dataset.code));
  const same = items.length === findings.length && items.every((item, index) => item.dataset.code === findings[index].code);
  if (!same) {
    byId("findings").replaceChildren(...findings.map((finding) => findingItem(finding, open.has(finding.code))));
    return;
  }
  findings.forEach((finding, index) => {
    if (items[index].dataset.shown !== JSON.stringify(finding)) items[index].replaceWith(findingItem(finding, open.has(finding.code)));
  });
}

/* ---- the map ---- */

const cards = new Map(); // by node, so that what is open or has the focus stays so

// An error that has `refused` says that nothing was done; with any other that is not known.
async function ask(path, options = {}) {
  const headers = { "X-Ballast": pageSecret(), ...options.headers };
  const response = await fetch(path, { ...options, headers, signal: AbortSignal.timeout(ANSWER_MS) });
  const body = await response.json();
  if (response.ok) return body;
  const error = new Error(body.error ? [body.error.message, ...body.error.blockers].join("; ") : `HTTP status ${response.status}`);
  error.refused = response.status < 500;
  error.answer = body.error;
  throw error;
}

// What a button has begun ends before it begins anything else.
async function onlyOnce(button, work) {
  if (button.ariaBusy === "true" || button.ariaDisabled === "true") return;
  button.ariaBusy = "true";
  await work();
  button.ariaBusy = "false";
}

// What was asked once does not follow the cluster: it says how long ago that was.
function markAsked(note, freshSeconds) {
  note.dataset.askedAt = now();
  note.dataset.freshSeconds = freshSeconds;
  showAsked();
}

function showAsked() {
  for (const note of document.querySelectorAll("[data-asked-at]")) {
    const passed = (now() - Number(note.dataset.askedAt)) / 1000;
    const old = passed > Number(note.dataset.freshSeconds);
    note.classList.toggle("warn", old);
    note.textContent = `Checked ${Math.round(passed) < 120 ? `${Math.round(passed)} s` : seconds(passed)} ago${old ? "; this may be out of date" : ""}`;
  }
}

async function askMayStop(node, output, note) {
  output.textContent = "…";
  try {
    const answer = await ask(`/v1/may-stop?node=${encodeURIComponent(node)}`);
    const [drawn, words] = ANSWERS[answer.answer] || ANSWERS.unknown;
    output.replaceChildren(shape(drawn), element("strong", {}, ` ${words}`),
      element("ul", {}, ...answer.blockers.map(blockerItem)));
    markAsked(note, latest.snapshot ? latest.snapshot.fresh_seconds : 0);
  } catch (error) {
    output.textContent = `The check failed: ${error.message}`;
  }
}

function makeCard(node) {
  const summary = element("summary");
  const more = element("div", { class: "more" });
  const output = element("div", { role: "status", class: "may-stop answer" });
  const button = element("button", { type: "button" }, "Check if it is safe to stop");
  const note = element("span", { class: "quiet" });
  button.addEventListener("click", () => onlyOnce(button, () => askMayStop(node.name, output, note)));
  const item = element("li", { class: "node", "data-node": node.name },
    element("details", {}, summary, more, element("div", { class: "more" }, element("p", { class: "asking" }, button, note), output)));
  return { item, summary, more, shown: "" };
}

const isSilent = (name) => {
  const heard = latest.ages.heard[name];
  return heard === null || heard === undefined ||
    heard + (now() - latest.at) / 1000 > latest.snapshot.fresh_seconds + 1;
};

// Each as text and whether it is trouble.
function nodeFacts(node) {
  const facts = [];
  if (node.kafka) {
    facts.push([`${plural(node.kafka.partitions, "replica")}, leader of ${node.kafka.leaders}`]);
    if (!node.kafka.registered) facts.push(["not registered", true]);
    if (node.kafka.under_min_isr) facts.push([`${node.kafka.under_min_isr} under min ISR`, true]);
    if (node.kafka.at_min_isr) facts.push([`${node.kafka.at_min_isr} at min ISR`, true]);
    if (node.kafka.under_replicated) facts.push([`${node.kafka.under_replicated} under-replicated`, true]);
  }
  if (node.zookeeper && node.zookeeper.synced_followers !== null) {
    facts.push([`${plural(node.zookeeper.synced_followers, "follower")} in sync`]);
  }
  if (node.disk_used_percent !== null) facts.push([`disk ${node.disk_used_percent}% full`]);
  return facts.flatMap(([text, trouble], index) => [index ? " \u00b7 " : "",
    element("span", { class: trouble ? "trouble" : null }, text)]);
}

function fillCard(card, node) {
  const { item, summary, more } = card;
  const silent = isSilent(node.name);
  const name = silent ? "diamond" : STATES[node.state] || "diamond";
  const notReady = !silent && node.state === "SERVING" && !node.ready;
  const drawn = notReady ? "triangle" : name;
  const heard = latest.ages.heard[node.name];
  const word = silent
    ? (heard === null || heard === undefined ? "never seen"
      : `not responding, was ${node.state} ${seconds(heard + (now() - latest.at) / 1000)} ago`)
    : node.state + (notReady ? ", not ready" : "");
  const shown = JSON.stringify([node, word, drawn]);
  if (shown === card.shown) return;
  card.shown = shown;
  item.className = `node ${SHAPES[drawn].tone}${silent ? " silent" : ""}`;
  item.dataset.state = silent ? "SILENT" : node.state;
  const tags = [];
  if (node.kafka && node.kafka.controller) tags.push("controller");
  if (node.zookeeper && node.zookeeper.mode) tags.push(node.zookeeper.mode);
  if (node.drained) tags.push("drained");
  if (node.on_hold) tags.push("on hold");
  summary.replaceChildren(shape(drawn),
    element("span", { class: "head" }, element("span", { class: "name" }, node.name), " ",
      ...tags.map((tag) => element("span", { class: "tag" }, tag))),
    element("span", { class: "state" }, word), " ",
    element("span", { class: "facts" }, ...nodeFacts(node)));
  const rows = [["Reason", node.code ? `${node.code}: ${node.reason}` : node.reason], ["Next step", node.next_step],
    ["Last error", node.silence], ["Address", node.address], ["Version", node.version],
    ["Restarts", node.restarts ? String(node.restarts) : ""]];
  more.replaceChildren(element("dl", {}, ...rows.filter((row) => row[1]).flatMap(([term, value]) =>
    [element("dt", {}, term), element("dd", {}, ...withCode(value))])));
}

// Boxes of nodes: brokers by rack, and the ensemble.
function groups(nodes) {
  const racks = new Map();
  for (const node of nodes.filter((one) => one.role === "kafka")) {
    const title = node.rack ? `Rack ${node.rack}` : "Brokers without a rack";
    racks.set(title, [...(racks.get(title) || []), node]);
  }
  const servers = nodes.filter((one) => one.role !== "kafka");
  return {
    brokers: [...racks].sort(([one], [other]) => one.localeCompare(other)),
    ensemble: servers.length
      ? [[servers[0].role === "zookeeper" ? "ZooKeeper" : "Controllers", servers]] : [],
  };
}

// The boxes are made anew only where nodes came, went or moved: else the focus would be lost.
let layout = "";
function showMap(nodes) {
  for (const node of nodes) {
    if (!cards.has(node.name)) cards.set(node.name, makeCard(node));
    fillCard(cards.get(node.name), node);
  }
  const boxes = groups(nodes);
  const wanted = JSON.stringify(Object.values(boxes).map((row) =>
    row.map(([title, members]) => [title, members.map((node) => node.name)])));
  if (wanted === layout) return;
  layout = wanted;
  byId("racks").replaceChildren(...Object.values(boxes).map((row) => element("div", { class: "racks" },
    ...row.map(([title, members]) => element("div", { class: "rack", "data-rack": title }, element("h3", {}, title),
      element("ul", { class: "nodes" }, ...members.map((node) => cards.get(node.name).item)))))));
}

/* ---- partitions, the legend ---- */

function cellClass(key, count) {
  if (key === "partitions") return null;
  if (!count) return "none";
  return key === "offline" || key === "under_min_isr" ? "some worst" : "some";
}

function showTopics(topics, more, isKnown) {
  const columns = [["offline", "Offline"], ["under_min_isr", "Under min ISR"], ["at_min_isr", "At min ISR"],
    ["under_replicated", "Under-replicated"], ["partitions", "Partitions"]];
  byId("topics").hidden = topics.length === 0;
  byId("no-topics").textContent = topics.length ? ""
    : isKnown ? "No partition is offline, under-replicated or unexpectedly at min ISR."
      : "The partition state is unknown because there is no recent snapshot of Kafka's metadata.";
  byId("topics").tBodies[0].replaceChildren(...topics.map((topic) => element("tr", { "data-topic": topic.name },
    element("th", { scope: "row" }, topic.name),
    ...columns.map(([key, label]) => element("td", { "data-label": label, class: cellClass(key, topic[key]) },
      String(topic[key]))))));
  byId("more-topics").hidden = !more;
}

function showLegend() {
  byId("legend").querySelector("ul").replaceChildren(...Object.entries(SHAPES).map(([name, { words }]) =>
    element("li", {}, shape(name), ` ${words}`)));
}
