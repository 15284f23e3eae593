import type { RecordBytes } from "api";
import type { VNode } from "preact";
import { bytes } from "./layout";
import { LongText, literal, marked } from "./marked";

export const FORMATS = ["auto", "text", "JSON", "hex"];

/** Indents JSON token by token, because JSON.stringify would round large numbers. Other text is returned as it is. */
function indented(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = (): string => `\n${"  ".repeat(Math.min(depth, 20))}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|[{}[\],:]|\s+/g, (token) => {
    depth += Number("{[".includes(token)) - Number("}]".includes(token));
    if ("{[,".includes(token)) return token + line();
    if ("}]".includes(token)) return line() + token;
    return token === ":" ? ": " : token.trim();
  });
}

/** Text is valid UTF-8 without control characters. A field that was cut may end within a character. */
function isText(raw: Uint8Array, isCut: boolean): boolean {
  try {
    return !/[^\P{Cc}\t\n\r]/u.test(new TextDecoder("utf-8", { fatal: true }).decode(raw, { stream: isCut }));
  } catch {
    return false;
  }
}

const hexOf = (raw: Uint8Array): string => Array.from(raw, (byte) => byte.toString(16).padStart(2, "0")).join(" ");

/** Matches the search text as it appears in this format. Indentation changes the white space in JSON. */
function patternOf(search: string, format: string): RegExp {
  if (format === "hex") return new RegExp(hexOf(new TextEncoder().encode(search)));
  const characters = format === "JSON" ? [...search.replace(/\s/g, "")] : [];
  return new RegExp(characters.length ? characters.map(literal).join("\\s*") : literal(search));
}

export function Payload(props: { field: RecordBytes; format?: string; search?: string }): VNode {
  const { field, format = "auto", search } = props;
  if (!field) return <em class="quiet">null</em>;
  const raw = Uint8Array.from(atob(field.base64), (character) => character.charCodeAt(0));
  const isCut = field.size > raw.length;
  const isBinary = format === "auto" && !isText(raw, isCut);
  const shownAs = isBinary ? "hex" : format;
  const decoded = shownAs === "hex" ? hexOf(raw) : new TextDecoder().decode(raw);
  const text = shownAs === "JSON" ? indented(decoded) : decoded;
  const pattern = search ? patternOf(search, shownAs) : undefined;
  return (
    <LongText identity={text}>
      {isCut && (
        <p class="warn">
          These are the first {bytes(raw.length)} of {bytes(field.size)}.
          {pattern && !pattern.test(text) && " The match may be in the rest."}
        </p>
      )}
      {isBinary && (
        <>
          <span class="tag">binary</span>{" "}
        </>
      )}
      {marked(text, pattern)}
    </LongText>
  );
}
