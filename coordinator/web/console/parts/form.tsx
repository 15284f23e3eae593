import type { VNode } from "preact";

export type Field = {
  name: string;
  /** The member of the request that it sets, if that has another name. */
  member?: string;
  label: string;
  type?: "number" | "checkbox" | "datetime-local";
  choices?: string[];
  /** A field with rows is a text area. */
  rows?: number;
  /** A text area of properties offers these keys, each with its present value. */
  keys?: Record<string, string>;
  initial?: string | number;
  hint?: string;
  required?: boolean;
  /** A number with this step can have decimals. */
  step?: "any";
  maxLength?: number;
};

/** Empty fields and unchecked boxes are missing. Like a shell, a one-line field drops the blanks around its text. */
export type Values = Record<string, string | undefined>;

export function valuesOf(form: HTMLFormElement): Values {
  const textOf = (name: string, value: string): string =>
    form.querySelector(`textarea[name="${name}"]`) ? value : value.trim();
  return Object.fromEntries(
    [...new FormData(form)].map(([name, value]) => [name, textOf(name, String(value)) || undefined]),
  );
}

export const numberOf = (text?: string): number | undefined => (text === undefined ? undefined : Number(text));
export const namesOf = (text?: string): string[] | undefined => text?.split(/[\s,]+/).filter(Boolean);

export function propertiesOf(text = ""): Record<string, string> {
  const properties = new Map<string, string>();
  for (const [index, line] of text.split("\n").entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, key, value] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(line) ?? [];
    if (!key) throw new Error(`Line ${index + 1} must have the form key=value, such as retention.ms=7d.`);
    if (properties.has(key)) throw new Error(`Line ${index + 1} sets ${key} a second time.`);
    properties.set(key, value.trim());
  }
  return Object.fromEntries(properties);
}

function Control({ name, type, choices, rows, initial, hint, required, step, maxLength }: Field): VNode {
  const shared = {
    name,
    required,
    placeholder: hint,
    defaultValue: initial?.toString(),
    spellcheck: false,
    autocomplete: "off",
  };
  if (choices)
    return (
      <select name={name}>
        {choices.map((choice) => (
          <option key={choice} selected={choice === initial}>
            {choice}
          </option>
        ))}
      </select>
    );
  return rows ? (
    <textarea rows={rows} {...shared} />
  ) : (
    <input type={type as "text"} step={step} maxLength={maxLength} {...shared} />
  );
}

function KeyChooser({ name, keys = {} }: Field): VNode {
  const add = (select: HTMLSelectElement): void => {
    const area = select.form?.elements.namedItem(name) as HTMLTextAreaElement;
    const key = select.value;
    if (!area.value.split("\n").some((line) => line.split("=")[0].trim() === key)) {
      area.value = `${area.value.trimEnd()}\n${key}=${keys[key]}`.trimStart();
      area.setSelectionRange(area.value.length - keys[key].length, area.value.length);
    }
    select.value = "";
    area.focus();
  };
  return (
    <select name="key" aria-label="Add a setting" onInput={(event) => add(event.currentTarget)}>
      <option value="">Add a setting…</option>
      {Object.keys(keys).map((key) => (
        <option key={key}>{key}</option>
      ))}
    </select>
  );
}

export function Fields({ of }: { of: Field[] }): VNode {
  return (
    <div class="fields">
      {of.map((field) => (
        // biome-ignore lint/a11y/noLabelWithoutControl: Control renders the input.
        <label key={field.name} class={field.rows ? "wide" : field.type}>
          <span>{field.label}</span>
          <Control {...field} />
        </label>
      ))}
      {of.map((field) => field.keys && <KeyChooser key={`${field.name} keys`} {...field} />)}
    </div>
  );
}
