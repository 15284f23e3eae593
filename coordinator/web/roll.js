"use strict";

// Rolling restarts: the plan, the newest operation, and the buttons that begin and steer one. Uses what page.js defines.

const OPERATION_STATES = { RUNNING: "half", PAUSING: "down", PAUSED: "octagon", HALTED: "cross", CANCELLING: "down",
  CANCELLED: "square", DONE: "check" };
const PHASES = { waiting: "square", stopping: "down", starting: "half", catching_up: "half", leading: "half", moving: "half",
  done: "check" };
const OPERATION_TITLES = { roll: "Rolling restart", restart: "Restart", "agent-upgrade": "Agent upgrade",
  apply: "Configuration change", settings: "Configuration change", rebalance: "Partition reassignment",
  migrate: "KRaft migration", "add-votes": "Quorum change", "remove-votes": "Quorum change",
  disks: "Log directory reassignment", drain: "Broker drain" };
const PLAN_FRESH_SECONDS = 60; // long enough to read the plan; the coordinator plans again when the restart starts

const order = (path, body, headers = {}) => ask(path, {
  method: "POST",
  headers: { "Content-Type": "application/json", ...headers },
  body: JSON.stringify(body),
});
const when = (time) => element("time", { class: "quiet", datetime: time }, new Date(time).toLocaleString());

/* ---- the plan ---- */

function planParts(plan) {
  const parts = [element("p", {}, plan.batches.length ? `${planSize(plan)}:` : "No node can be restarted safely now.")];
  parts.push(element("ol", {}, ...plan.batches.map((batch) =>
    element("li", {}, element("strong", {}, `${batch.number}. ${batch.nodes.join(", ")}`), ` ${batch.why}`))));
  if (plan.last) parts.push(element("p", {}, `The last node is ${plan.last.node}: ${plan.last.why}`));
  if (plan.refused.length) {
    parts.push(element("h3", {}, "Refused"), element("ul", {}, ...plan.refused.map((blocker) =>
      element("li", {}, shape("cross"), element("strong", {}, ` ${blocker.node} ${blocker.code}`), ` ${blocker.message}`))));
  }
  return parts;
}

const planSize = ({ batches, expected_seconds }) => `${plural(batches.flatMap((batch) => batch.nodes).length, "node")} in ` +
  `${plural(batches.length, "batch", "batches")}, about ${seconds(expected_seconds)}`;

const newKey = () => [...crypto.getRandomValues(new Uint32Array(4))].join("-");
let planKey = ""; // the same plan begins once, however often that is asked for

async function askPlan() {
  try {
    const plan = await order("/v1/plan", { kind: "roll" });
    byId("sure-words").textContent = `${planSize(plan)}. Each batch waits until the previous one has recovered. You can pause or cancel the restart.`;
    planKey = newKey();
    byId("plan").replaceChildren(...planParts(plan));
    byId("begin-button").hidden = plan.batches.length === 0 || plan.refused.length > 0;
    markAsked(byId("plan-note"), PLAN_FRESH_SECONDS);
  } catch (error) {
    byId("begin-button").hidden = true;
    byId("plan").textContent = `The restart could not be planned: ${error.message}`;
  }
}

async function begin() {
  try {
    const operation = await order("/v1/operations", { kind: "roll", reason: "requested from the dashboard" },
      { "Idempotency-Key": planKey });
    byId("plan").textContent = operation.ended ? `This restart already ran as ${operation.id}. Show the plan again to start a new one.` : "";
    byId("begin-button").hidden = true;
    showOperation(operation);
    if (!operation.ended) byId("present").focus();
  } catch (error) {
    byId("plan").textContent = error.refused ? `The restart was refused: ${error.message}`
      : `The restart may or may not have started: ${error.message}. If it did, it appears at the top. Retrying does not start a second one.`;
  }
}

/* ---- the newest operation ---- */

async function steer(event) {
  const { id } = byId("operation").dataset;
  byId("steering-answer").textContent = "";
  try {
    showOperation(await order(`/v1/operations/${encodeURIComponent(id)}/${event}`, {}));
  } catch (error) {
    byId("steering-answer").textContent = `${error.refused ? "The request was refused" : "The request may or may not have succeeded"}: ${error.message}`;
  }
}

function operationFigures(operation) {
  const figures = [["Nodes", `${operation.nodes_done} of ${operation.nodes_total} done`]];
  const { moves } = operation;
  if (moves?.bytes) figures.push(["Copied", `${size(moves.bytes_done)} of ${size(moves.bytes)}`]);
  if (moves?.rate) figures.push(["Rate", `${size(moves.rate)}/s`]);
  if (operation.eta_seconds !== null) figures.push(["Time left", `about ${seconds(operation.eta_seconds)}`]);
  if (operation.partitions_catching_up) figures.push(["Catching up", plural(operation.partitions_catching_up, "partition")]);
  if (operation.leaders_to_return) figures.push(["Awaiting preferred leader", plural(operation.leaders_to_return, "partition")]);
  figures.push(["Longest client stall", seconds(operation.longest_wait_ms / 1000)]);
  return figures;
}

// Each button keeps its place and the focus: the second half of a double click on one is not for another.
function showSteering({ may }) {
  byId("steering").hidden = may.length === 0;
  for (const button of byId("steering").children) button.ariaDisabled = String(!may.includes(button.dataset.event));
}

function nodeItem(node, moves) {
  const drawn = node.note ? "triangle" : PHASES[node.phase];
  const takes = moves?.brokers.find(({ name }) => name === node.name);
  return element("li", { "data-node": node.name, "data-phase": node.phase, class: SHAPES[drawn].tone }, shape(drawn),
    ` ${node.name}: ${node.phase.replace("_", " ")}${node.note ? `, ${node.note}` : ""}` +
    (takes ? `, ${size(takes.bytes_done)} of ${size(takes.bytes)}` : ""));
}

// What it waited for when it halted is why; it is not looked at any more.
function waitItems({ state, waits }) {
  const heading = state === "HALTED" && waits.length ? [element("li", { class: "quiet" }, "When the operation halted, it was waiting for:")] : [];
  return [...heading, ...waits.map(blockerItem)];
}

// While it is not over it stands first on the page, later below the plan.
function placeOperation({ ended }) {
  const place = byId(ended ? "last-operation" : "present");
  if (byId("operation").parentElement !== place) place.append(byId("operation"));
  byId("present").hidden = Boolean(ended);
}

function showOperation(operation) {
  byId("operation").hidden = !operation;
  if (!operation) return;
  placeOperation(operation);
  byId("present-title").textContent = `${OPERATION_TITLES[operation.kind] || "Operation"} in progress`;
  const drawn = OPERATION_STATES[operation.state] || "diamond";
  const { id, state } = byId("operation").dataset;
  if (id !== operation.id || state !== operation.state) byId("steering-answer").textContent = "";
  byId("operation").dataset.state = operation.state;
  byId("operation").dataset.id = operation.id;
  byId("operation-head").replaceChildren(shape(drawn),
    element("strong", { class: SHAPES[drawn].tone }, ` ${operation.id} ${operation.state}`),
    ` by ${operation.by}${operation.reason ? `: ${operation.reason}` : ""} `,
    element("span", { class: "quiet" }, operation.ended ? "ended " : "started "), when(operation.ended || operation.created));
  byId("operation-message").textContent = operation.message;
  byId("operation-figures").replaceChildren(...terms(operationFigures(operation)));
  byId("operation-waits").replaceChildren(...waitItems(operation));
  byId("operation-nodes").replaceChildren(...operation.nodes.map((node) => nodeItem(node, operation.moves)));
  byId("operation-history").replaceChildren(...operation.history.map((entry) => element("li", {}, when(entry.at), ` ${entry.text}`)));
  showSteering(operation);
}
