// Shows every part of the coordinator's preview. No page renders a part of one by itself.
import type { Preview } from "api";
import type { VNode } from "preact";
import type { Field } from "./form";
import { Notes, Steps } from "./layout";
import { type Column, Table } from "./table";

type Refusal = Preview["refusals"][number];

export const fieldFor = (fields: Field[], member: string): Field | undefined =>
  fields.find((field) => (field.member ?? field.name) === member);

function refusalText({ code, message, option }: Refusal, fields: Field[]): string {
  const text = code && code !== "REFUSED" ? `${message} (${code})` : message;
  const field = fieldFor(fields, option);
  if (field) return `Needs “${field.label}”: ${text}`;
  return `Refused: ${text}${option && "\nOnly the CLI and the API can go ahead anyway."}`;
}

export function PreviewParts({ preview, fields }: { preview: Preview; fields: Field[] }): VNode {
  const { object, summary, tables, steps, restarts, notes, warnings, losses, confirmation, refusals } = preview;
  return (
    <div class="parts">
      {!preview.changes_nothing && <h3>Preview for {object}</h3>}
      <Notes of={summary} />
      {tables.map(({ columns, rows }) => (
        <Table
          key={columns.join()}
          rows={rows}
          step={10}
          columns={columns.map((title, index): Column<string[]> => [title, (row) => row[index]])}
        />
      ))}
      {steps.length > 0 && <Steps of={steps} />}
      <Notes of={[restarts.length > 0 && `Nodes that restart: ${restarts.join(", ")}`]} />
      <Notes tone="quiet" of={notes.map((note) => `Note: ${note}`)} />
      <Notes tone="warn" of={warnings.map((warning) => `Warning: ${warning}`)} />
      <Notes tone="bad" of={losses.map((loss) => `This may lose records: ${loss}`)} />
      <Notes tone="warn" of={[confirmation && `Needs a confirmation: ${confirmation}`]} />
      <Notes tone="bad" of={refusals.map((refusal) => refusalText(refusal, fields))} />
    </div>
  );
}
