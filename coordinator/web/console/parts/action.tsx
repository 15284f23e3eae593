// Every change takes the same steps: a form, a preview, and a confirmation of exactly what was previewed.
import type { Preview } from "api";
import { render, type VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useIsOperator } from "./api";
import { explain, type Failure } from "./failure";
import { type Field, Fields, type Values, valuesOf } from "./form";
import { Notes } from "./layout";
import { announce } from "./notices";
import { fieldFor, PreviewParts } from "./preview";
import { currentRoute, link } from "./route";

/** `next` is the page that follows the change. A notice shows `done`, and the warnings that are new. */
export type Outcome = { next?: string; done?: string; warnings?: string[] };

export type Plan = {
  preview?: Preview;
  /** The user must type this. The default is "yes" if the preview needs a confirmation. */
  mustType?: string;
  run: () => Promise<Outcome>;
};

/** Without an `object`, the change is about the cluster. */
export type Change = { label: string; object?: string; fields?: Field[]; plan: (values: Values) => Promise<Plan> };

type Progress = { plan?: Plan; values?: Values; busy?: boolean; error?: string };

function currentPlace(): string {
  const { page, query } = currentRoute();
  return link(page, { name: query.name });
}

function Confirmation(props: { label: string; mustType: string; busy?: boolean; run: () => void }): VNode {
  const { label, mustType, busy, run } = props;
  const [typed, setTyped] = useState("");
  const isReady = typed === mustType && !busy;
  return (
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
  );
}

function mayConfirm({ changes_nothing, refusals }: Preview, fields: Field[], values: Values): boolean {
  return !changes_nothing && refusals.every(({ option }) => values[fieldFor(fields, option)?.name ?? ""]);
}

function ChangeDialog({ label, object, fields = [], plan: makePlan }: Change): VNode {
  const title = `${label}: ${object ?? `cluster ${latest.snapshot?.health.cluster}`}`;
  const dialog = useRef<HTMLDialogElement>(null);
  const edits = useRef(0);
  const [{ plan, values = {}, busy, error }, setProgress] = useState<Progress>({});
  const [isRunning, setRunning] = useState(false);
  const forgetPreview = (): void => {
    edits.current += 1;
    setProgress({});
  };
  const showPreview = async (values: Values): Promise<void> => {
    const edit = ++edits.current;
    setProgress({ busy: true });
    const progress = await makePlan(values).then(
      (made) => ({ plan: made, values }),
      (failure) => ({ error: `${failure.refused ? "Refused: " : ""}${explain(failure, fields)}` }),
    );
    if (edit === edits.current) setProgress(progress);
  };
  const run = async (confirmed: Plan): Promise<void> => {
    setRunning(true);
    try {
      const { next, done, warnings } = await confirmed.run();
      const news = warnings?.filter((warning) => !confirmed.preview?.warnings.includes(warning));
      const isOpen = dialog.current?.open;
      if (done || news?.length || !isOpen)
        announce({ title, text: done ?? "The request succeeded.", warnings: news, link: isOpen ? undefined : next });
      dialog.current?.close();
      if (next && isOpen) location.hash = next;
      else dispatchEvent(new Event("clusterchange"));
    } catch (failure) {
      const outcome = (failure as Failure).refused ? "was refused" : "may or may not have succeeded";
      const text = `The request ${outcome}: ${explain(failure, fields)}`;
      if (dialog.current?.open) setProgress({ plan, values, error: text });
      else announce({ title, text, failed: true });
    }
    setRunning(false);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each opening creates a new dialog.
  useLayoutEffect(() => {
    const place = currentPlace();
    const closeElsewhere = (): void => {
      if (currentPlace() !== place) dialog.current?.close();
    };
    dialog.current?.showModal();
    if (!fields.length) showPreview({});
    addEventListener("hashchange", closeElsewhere);
    return () => removeEventListener("hashchange", closeElsewhere);
  }, []);
  const preview = plan?.preview;
  return (
    <dialog ref={dialog} aria-label={title}>
      <div class="heading">
        <h2>{title}</h2>
        <button type="button" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </div>
      {fields.length > 0 && (
        <form
          inert={isRunning}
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
        {preview && (
          <div class="preview">
            <PreviewParts preview={preview} fields={fields} />
            {mayConfirm(preview, fields, values) && (
              <Confirmation
                label={label}
                mustType={plan.mustType ?? (preview.confirmation && "yes")}
                busy={isRunning}
                run={() => run(plan)}
              />
            )}
          </div>
        )}
        <Notes of={[(busy || isRunning) && "Waiting for the coordinator…"]} />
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
