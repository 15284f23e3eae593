"use strict";

// The coordinator's stream: what it says is shown by page.js and the console, and here how old that is.

const SILENT_MS = 3000; // the server sends each second; then it is not taken for live
const DEAD_MS = 20000; // then the connection is taken for dead
const RETRY_MS = 5000;
const LOGIN_MS = 30000; // a login that this tab did not notice
const ENDED = "ballast_ended";

/* ---- how old it is ---- */

function showLight(isLive, old, age) {
  const name = !isLive ? "triangle" : old ? "diamond" : "check";
  const word = !isLive ? "Disconnected, reconnecting" : old ? "Live, but stale" : "Live";
  byId("age").className = SHAPES[name].tone;
  byId("age").dataset.live = isLive ? (old ? "old" : "yes") : "no";
  byId("age").replaceChildren(shape(name), age === null ? `${word}: no data yet` : `${word}: updated ${seconds(age)} ago`);
}

function whyOld(isHeard, passed) {
  if (!isHeard) return `The coordinator has not responded for ${seconds(passed)}.`;
  const { failure } = latest.snapshot.cluster.snapshot;
  return failure ? `The metadata could not be refreshed: ${failure}.` : "";
}

// An operation that is not over, in the title and for who listens: one that halted needs a person.
function operationWords() {
  const { operation } = latest.snapshot;
  return operation && !operation.ended ? `, ${operation.id} ${operationState(operation)}` : "";
}

// Each second: how old Kafka's metadata are by the last word, and the time since. A node that is silent is a finding
// and has its card; all the rest is no older for it.
function showAge() {
  if (!latest.snapshot) return;
  const passed = (now() - latest.at) / 1000;
  const isHeard = passed <= latest.snapshot.fresh_seconds;
  const told = latest.ages.metadata;
  const age = told === null ? null : told + passed;
  const old = !isHeard || age === null || age > latest.snapshot.metadata_fresh_seconds + 1;
  const { cluster, verdict } = latest.snapshot.health;
  showLight(connected && passed < SILENT_MS / 1000, old, age);
  byId("stale").hidden = !old;
  byId("stale").textContent = old
    ? `STALE: ${age === null ? "there is no data yet" : `the data shown may be ${seconds(age)} old`}. ${whyOld(isHeard, passed)}` : "";
  byId("verdict-age").textContent = old && age !== null ? `${seconds(age)} ago` : "";
  document.body.classList.toggle("old", old);
  document.title = `${old ? "STALE " : ""}${verdict}${operationWords()} \u2013 ${cluster} \u2013 Ballast`;
  showMap(latest.snapshot.nodes);
  announce(`${verdict}${operationWords()}${old ? ", and the data is stale" : ""}`);
}

/* ---- the stream ---- */

function showSnapshot(snapshot) {
  latest.snapshot = snapshot;
  latest.ages = { metadata: snapshot.cluster.snapshot.age_seconds,
    heard: Object.fromEntries(snapshot.nodes.map((node) => [node.name, node.heard_seconds_ago])) };
  latest.at = now();
  byId("cluster").textContent = snapshot.health.cluster;
  showVerdict(snapshot);
  showFindings(snapshot.health.findings);
  const isKnown = latest.ages.metadata !== null && latest.ages.metadata <= snapshot.metadata_fresh_seconds;
  showTopics(snapshot.topics, snapshot.more_topics, isKnown);
  byId("login").hidden = true;
  dispatchEvent(new Event("snapshot"));
  showAge();
}

let source = null;
let connected = false;
let heardAt = 0;
let retry = 0;

function connect() {
  clearTimeout(retry);
  if (source) source.close();
  heardAt = now();
  source = new EventSource("/v1/events");
  source.addEventListener("open", () => {
    connected = true;
    byId("refusal").hidden = true;
    showAge();
  });
  source.addEventListener("snapshot", (event) => {
    heardAt = now();
    showSnapshot(JSON.parse(event.data));
  });
  source.addEventListener("age", (event) => {
    heardAt = now();
    latest.ages = JSON.parse(event.data);
    latest.at = heardAt;
    showAge();
  });
  source.addEventListener("error", () => {
    connected = false;
    showAge();
    if (source.readyState === EventSource.CLOSED) findOut();
  });
}

// The page is loaded again, so that no data and no dialog of the ended login remain. `how` is "logout" or "ended".
function leave(how) {
  sessionStorage.setItem(ENDED, how);
  source.close();
  location.reload();
}

function showLogin() {
  if (!byId("login").hidden) return;
  const how = sessionStorage.getItem(ENDED);
  sessionStorage.removeItem(ENDED);
  const title = { logout: "You are logged out", ended: "Your login has ended" }[how] || "You are not logged in";
  byId("login-title").textContent = title;
  byId("login-ended").hidden = how !== "ended";
  byId("login").hidden = false;
  rememberWanted();
  announce(title);
}

async function logOut() {
  try {
    await ask("/logout", { method: "POST" });
  } catch (error) {
    byId("refusal").hidden = false;
    byId("refusal").replaceChildren(...withCode(`The logout failed, so you may still be logged in: ${error.message}.`));
    return;
  }
  localStorage.removeItem(secretName());
  history.replaceState(null, "", location.pathname);
  leave("logout");
}

// The browser gave up, and does not say why: the same question by another way.
async function findOut() {
  const stop = new AbortController();
  const limit = setTimeout(() => stop.abort(), RETRY_MS);
  const response = await fetch("/v1/events", { signal: stop.signal }).catch(() => null);
  const refusal = response && !response.ok ? await response.json().catch(() => null) : null;
  clearTimeout(limit);
  stop.abort();
  const isStranger = response !== null && (response.status === 401 || response.status === 403);
  if (isStranger && latest.snapshot) return leave("ended");
  if (isStranger) showLogin();
  byId("refusal").hidden = isStranger || !refusal;
  byId("refusal").textContent = refusal && refusal.error ? `The coordinator refused to send updates: ${refusal.error.message}.` : "";
  retry = setTimeout(connect, isStranger ? LOGIN_MS : RETRY_MS);
}

showLegend();
connect();
// Another tab has logged in or out, and this one shares its cookie.
addEventListener("storage", ({ key }) => {
  if (!key || !key.startsWith("ballast_session")) return;
  connect();
  dispatchEvent(new Event("clusterchange"));
});
addEventListener("hashchange", () => byId("login").hidden || rememberWanted());
setInterval(() => {
  const isDead = source.readyState !== EventSource.CLOSED && now() - heardAt > DEAD_MS;
  if (hasSlept() || isDead) {
    connected = false;
    connect();
  }
  showAge();
  showAsked();
}, 1000);
