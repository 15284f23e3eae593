import type { ComponentChildren, VNode } from "preact";
import type { Resource } from "./api";

export type Content = ComponentChildren;
export type Tone = "good" | "busy" | "warn" | "bad" | "unknown" | "quiet";
export type Format = (value: number | null | undefined) => string;

const orDash =
  (format: (value: number) => string): Format =>
  (value) =>
    value === null || value === undefined ? "–" : format(value);
export const count = orDash((value) => value.toLocaleString("en"));
export const bytes = orDash((value) => (value < 1024 ? `${Math.round(value)} B` : size(value)));
export const rate = orDash((value) => `${bytes(value)}/s`);
export const duration = orDash((value) => (value === 0 ? "0 s" : seconds(value)));
export const percent = orDash((value) => `${Math.round(value)}%`);
// The Swedish locale writes local time in the order of ISO 8601.
export const time = (at: string | number | null): string => (at ? new Date(at).toLocaleString("sv") : "–");
export const toned = (tone: Tone, content: Content): VNode => <strong class={tone}>{content}</strong>;

/** Shows the commands that a message has in backticks as code. */
export const withCode = (message: string): Content =>
  message.split(/`([^`]+)`/).map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part));

export function Section(props: { title: Content; actions?: Content; children?: Content }): VNode {
  return (
    <section>
      <div class="heading">
        <h2>{props.title}</h2>
        <div class="asking">{props.actions}</div>
      </div>
      {props.children}
    </section>
  );
}

/** Facts without a value are left out. */
export function Facts({ of }: { of: Record<string, Content> }): VNode {
  const facts = Object.entries(of).filter(([, value]) => value || value === 0);
  return (
    <dl class="figures">
      {facts.map(([term, value]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Notes({ tone, of = [] }: { tone?: Tone; of?: (string | false | null | undefined)[] }): VNode {
  return (
    <>
      {of.map(
        (note) =>
          note && (
            <p key={note} class={`note ${tone ?? ""}`}>
              {withCode(note)}
            </p>
          ),
      )}
    </>
  );
}

export function Steps({ of }: { of: string[] }): VNode {
  return (
    <ol class="steps">
      {of.map((step) => (
        <li key={step}>{step}</li>
      ))}
    </ol>
  );
}

export function Loaded<T extends object>(props: {
  from: Resource<T & { warnings?: string[] }>;
  children: (data: T) => Content;
}): VNode {
  const { data, error } = props.from;
  return (
    <>
      {error && (
        <p class="banner" role="alert">
          {data ? "This is out of date" : "This is not available"}: {withCode(error)}
        </p>
      )}
      <Notes tone="warn" of={data?.warnings} />
      {data ? props.children(data) : !error && <p class="quiet loading">Loading…</p>}
    </>
  );
}
