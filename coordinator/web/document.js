"use strict";

// The cluster's document: what another one would change, and the button that applies it. Uses what page.js and roll.js
// define.

const RESTARTS = { none: ["check", "no restart needed"], kafka: ["half", "brokers restart, starting with a single broker"],
  zookeeper: ["half", "ZooKeeper servers restart"], all: ["half", "all nodes restart"], "": ["cross", "cannot be changed while the cluster is running"] };

let against = 0; // the revision that is being changed; 0: nobody counts them
let wish = null; // what was asked about last, and is applied as it was

function revisionItem({ number, at, by, reason }) {
  return element("li", {}, element("strong", {}, `${number} `), when(at), ` ${by}${reason ? `: ${reason}` : ""}`);
}

async function openDocument() {
  try {
    const { text, number } = await ask("/v1/document");
    const { revisions } = await ask("/v1/revisions");
    against = number || 0;
    byId("document-text").value = text;
    byId("document-revision").textContent = against ? `revision ${against}` : "";
    byId("revisions").replaceChildren(...revisions.map(revisionItem));
    byId("document").hidden = false;
    forgetWish();
    byId("document-note").textContent = "Nothing changes until you preview and apply your edits.";
  } catch (error) {
    byId("document-note").textContent = `The configuration could not be loaded: ${error.message}`;
  }
}

// What is applied is what was looked at, not what was typed since.
function forgetWish() {
  wish = null;
  byId("apply-button").hidden = true;
  byId("diff").replaceChildren();
}

function changeItem({ what, restarts, may_lose_records, less_secure, cuts_off }) {
  const [drawn, words] = RESTARTS[restarts];
  return element("li", {}, shape(drawn), ` ${what} `, element("span", { class: "quiet" }, words),
    may_lose_records ? element("strong", { class: "bad" }, " records may be lost") : "",
    less_secure ? element("strong", { class: "bad" }, " weakens security, so it requires ballast apply --allow-less-security") : "",
    cuts_off?.length ? element("strong", { class: "bad" }, ` clients of ${cuts_off.join(", ")} will be disconnected until they are reconfigured`) : "");
}

async function askDiff() {
  forgetWish();
  const asked = { document: byId("document-text").value, ...(against ? { against } : {}) };
  try {
    const { changes, refused, nodes, steps = [] } = await order("/v1/diff", asked);
    byId("diff").replaceChildren(element("ul", {}, ...changes.map(changeItem), ...refused.map((why) =>
      element("li", {}, shape("cross"), ` Refused: ${why}`))), changes.length ? "" : "There are no changes.",
      steps.length ? element("ol", {}, ...steps.map((what) => element("li", {}, what))) : "");
    if (!changes.length || refused.length) return;
    const loses = changes.some((change) => change.may_lose_records);
    const restarting = changes.some((change) => change.restarts !== "none");
    wish = { ...asked, accept_loss: loses, key: newKey() };
    byId("apply-words").textContent = `${plural(changes.length, "change")}: ` +
      `${restarting ? `${plural(nodes.length, "node")} will restart, a few at a time` : "no restart needed"}.` +
      `${loses ? " Records may be lost." : ""} You can roll the configuration back.`;
    byId("apply-button").hidden = false;
  } catch (error) {
    byId("diff").textContent = `The changes could not be previewed: ${error.message}`;
  }
}

async function applyDocument() {
  const { key, ...document } = wish;
  try {
    const operation = await order("/v1/operations", { kind: "apply", reason: "requested from the dashboard", ...document },
      { "Idempotency-Key": key });
    byId("document").hidden = true;
    byId("document-note").textContent = `${operation.id} has started.`;
    showOperation(operation);
    if (!operation.ended) byId("present").focus();
  } catch (error) {
    byId("diff").textContent = error.refused ? `The change was refused: ${error.message}`
      : `The change may or may not have started: ${error.message}. If it did, it appears at the top, or under "Rolling restart" once it has ended.`;
  }
}

byId("document-button").addEventListener("click", () => onlyOnce(byId("document-button"), openDocument));
byId("document-text").addEventListener("input", forgetWish);
byId("diff-button").addEventListener("click", () => onlyOnce(byId("diff-button"), askDiff));
byId("apply-button").addEventListener("click", () => byId("apply-sure").showModal());
byId("apply-sure-button").addEventListener("click", () => onlyOnce(byId("apply-button"), applyDocument));
