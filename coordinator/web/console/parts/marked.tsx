import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Content } from "./layout";

/** Returns a regular expression for exactly this text, in a syntax that browsers and agents share. */
export const literal = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");

const MOST_MARKS = 100;

/** Highlights the first matches of a pattern that has no groups of its own. */
export function marked(text: string, pattern?: RegExp): Content {
  if (!pattern) return text;
  const parts = text.split(new RegExp(`(${pattern.source})`, pattern.flags), 2 * MOST_MARKS);
  const rest = text.slice(parts.join("").length);
  return [...parts.map((part, index) => (index % 2 ? <mark key={index}>{part}</mark> : part)), rest];
}

/** A box of limited height that starts at its first match. The keyboard can reach it if it has to scroll. */
export function LongText({ identity, children }: { identity: string; children: Content }): VNode {
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Only another text may move the box.
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const observer = new ResizeObserver(() => {
      if (element.scrollHeight > element.clientHeight) element.tabIndex = 0;
      else element.removeAttribute("tabindex");
    });
    observer.observe(element);
    element.scrollTop = (element.querySelector("mark")?.offsetTop ?? 0) - element.clientHeight / 2;
    return () => observer.disconnect();
  }, [identity]);
  return (
    <div ref={box} class="payload">
      {children}
    </div>
  );
}
