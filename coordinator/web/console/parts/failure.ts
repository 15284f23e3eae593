// The coordinator's errors name members of the request. A dialog names its own controls instead.
import type { Error as Envelope } from "api";
import { messageOf } from "./api";
import type { Field } from "./form";
import { fieldFor } from "./preview";

type Details = { problem?: string; advice?: string; member?: string };
export type Failure = { refused?: boolean; answer?: Envelope["error"] };

/** Advice about a member that the dialog lacks is left out. */
function withControls(advice: string, fields: Field[]): string {
  const parts = advice.split(/\{(\w+)\}/);
  const labels = parts.map((part, index) => (index % 2 ? fieldFor(fields, part)?.label : part));
  return labels.includes(undefined) ? "" : labels.map((text, index) => (index % 2 ? `“${text}”` : text)).join("");
}

export function explain(failure: unknown, fields: Field[]): string {
  const { answer } = failure as Failure;
  if (!answer) return messageOf(failure);
  const { problem = answer.message, advice = "", member = "" } = answer.details as Details;
  const label = fieldFor(fields, member)?.label;
  const text = label ? problem.replace(/^[^:]*/, () => `“${label}”`) : problem;
  return [text, ...answer.blockers, withControls(advice, fields)].filter(Boolean).join("; ");
}
