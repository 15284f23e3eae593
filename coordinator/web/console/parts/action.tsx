// Every change takes the same steps: a form, a preview, and a confirmation of exactly what was previewed.
import { render, type VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { messageOf, useIsOperator } from "./api";
import { type Field, Fields, type Values, valuesOf } from "./form";
import { type Content, Notes } from "./layout";

export type Preview = {
  summary: Content;
  warnings?: (string | false | undefined)[];
  /** With a refusal, the change cannot be confirmed. */
  refusals?: string[];
  /** The user must type this text to confirm a destructive change. */
  mustType?: string;
  /** Makes the change. The dialog stays open to show any warnings in the response. */
  run: () => Promise<unknown>;
  /** The page that follows the change. */
  next?: string;
  /** The dialog stays open to show this after the change. */
  done?: string;
};

export type Change = { label: string; fields?: Field[]; preview: (values: Values) => Preview | Promise<Preview> };

type Progress = { preview?: Preview; busy?: boolean; error?: string; warnings?: string[]; done?: string };

function failureOf(error: unknown): string {
  const outcome = (error as { refused?: boolean }).refused
    ? "The request was refused"
    : "The request may or may not have succeeded";
  return `${outcome}: ${messageOf(error)}`;
}

function Confirmation({
  label,
  preview,
  busy,
  run,
}: {
  label: string;
  preview: Preview;
  busy?: boolean;
  run: () => void;
}): VNode {
  const [typed, setTyped] = useState("");
  const { mustType = "", refusals = [] } = preview;
  const isReady = typed === mustType && !busy;
  return (
    <div class="preview">
      <div>{preview.summary}</div>
      <Notes tone="warn" of={preview.warnings} />
      <Notes tone="bad" of={refusals.map((why) => `Refused: ${why}`)} />
      {!refusals.length && (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (isReady) run();
          }}
        >
          {mustType && (
            <label>
              <span>
                To confirm, type <code>{mustType}</code>
              </span>
              <input name="confirm" autocomplete="off" onInput={(event) => setTyped(event.currentTarget.value)} />
            </label>
          )}
          <button type="submit" class={mustType ? "bad" : ""} aria-disabled={!isReady}>
            {label}
          </button>
        </form>
      )}
    </div>
  );
}

function ChangeDialog({ label, fields = [], preview: makePreview }: Change): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const edits = useRef(0);
  const [{ preview, busy, error, warnings, done }, setProgress] = useState<Progress>({});
  const forgetPreview = (): void => {
    edits.current += 1;
    setProgress({});
  };
  const showPreview = async (values: Values): Promise<void> => {
    const edit = ++edits.current;
    setProgress({ busy: true });
    const progress = await Promise.resolve(values)
      .then(makePreview)
      .then(
        (made) => ({ preview: made }),
        (failure) => ({ error: messageOf(failure) }),
      );
    if (edit === edits.current) setProgress(progress);
  };
  const run = async (confirmed: Preview): Promise<void> => {
    setProgress({ preview, busy: true });
    try {
      const answer = (await confirmed.run()) as { warnings?: string[] } | undefined;
      const news = answer?.warnings?.filter((warning) => !confirmed.warnings?.includes(warning));
      if (news?.length || confirmed.done)
        setProgress({ warnings: news, done: confirmed.done ?? "The change was made." });
      else dialog.current?.close();
      if (confirmed.next) location.hash = confirmed.next;
      else dispatchEvent(new Event("clusterchange"));
    } catch (failure) {
      setProgress({ preview, error: failureOf(failure) });
    }
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each opening creates a new dialog.
  useLayoutEffect(() => {
    dialog.current?.showModal();
    if (!fields.length) showPreview({});
  }, []);
  return (
    <dialog ref={dialog} aria-label={label}>
      <div class="heading">
        <h2>{label}</h2>
        <button type="button" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      {fields.length > 0 && !done && (
        <form
          onInput={forgetPreview}
          onSubmit={(event) => {
            event.preventDefault();
            showPreview(valuesOf(event.currentTarget));
          }}
        >
          <Fields of={fields} />
          <button type="submit">Preview</button>
        </form>
      )}
      <div role="status">
        {preview && <Confirmation label={label} preview={preview} busy={busy} run={() => run(preview)} />}
        <Notes of={[busy && "Waiting for the coordinator…", done]} />
        <Notes tone="warn" of={warnings} />
        <Notes tone="bad" of={[error]} />
      </div>
    </dialog>
  );
}

/** Viewers do not see the button. The dialog is outside the page, so a refresh cannot change what it is about. */
export function Action(change: Change): VNode | null {
  const open = (): void => render(<ChangeDialog key={performance.now()} {...change} />, byId("dialog"));
  return useIsOperator() ? (
    <button type="button" class="action" onClick={open}>
      {change.label}
    </button>
  ) : null;
}
