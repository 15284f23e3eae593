// The results of changes whose dialog has closed. Each stays on every page until it is closed.
import type { VNode } from "preact";
import { useEvent } from "./api";
import { Notes } from "./layout";

export type Notice = { title: string; text: string; failed?: boolean; warnings?: string[]; link?: string };

let notices: Notice[] = [];

function setNotices(all: Notice[]): void {
  notices = all;
  dispatchEvent(new Event("notice"));
}

export const announce = (notice: Notice): void => setNotices([...notices, notice]);

export function Notices(): VNode {
  useEvent("notice");
  return (
    <div id="notices" role="status">
      {notices.map((notice, index) => (
        <section key={index}>
          <div class="heading">
            <h2>{notice.link ? <a href={notice.link}>{notice.title}</a> : notice.title}</h2>
            <button type="button" onClick={() => setNotices(notices.filter((other) => other !== notice))}>
              Close
            </button>
          </div>
          <Notes tone={notice.failed ? "bad" : undefined} of={[notice.text]} />
          <Notes tone="warn" of={notice.warnings} />
        </section>
      ))}
    </div>
  );
}
