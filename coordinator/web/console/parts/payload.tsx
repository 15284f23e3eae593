import type { RecordBytes } from "api";
import type { VNode } from "preact";
import { bytes } from "./layout";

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

export function Payload({ field, format = "auto" }: { field: RecordBytes; format?: string }): VNode {
  if (!field) return <em class="quiet">null</em>;
  const raw = Uint8Array.from(atob(field.base64), (character) => character.charCodeAt(0));
  const isCut = field.size > raw.length;
  const isBinary = format === "auto" && !isText(raw, isCut);
  const text =
    format === "hex" || isBinary
      ? Array.from(raw, (byte) => byte.toString(16).padStart(2, "0")).join(" ")
      : new TextDecoder().decode(raw);
  return (
    <div class="payload">
      {isCut && (
        <p class="warn">
          These are the first {bytes(raw.length)} of {bytes(field.size)}.
        </p>
      )}
      {isBinary && (
        <>
          <span class="tag">binary</span>{" "}
        </>
      )}
      {format === "JSON" ? indented(text) : text}
    </div>
  );
}
