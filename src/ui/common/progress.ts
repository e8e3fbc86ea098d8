/** Work that takes a while and can be cancelled, as a notification. */
import { setTimeout as sleep } from 'node:timers/promises';
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';

type Progress = vscode.Progress<{ readonly message: string; readonly increment: number }>;

export async function withProgress<Result>(
  title: string,
  work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result> {
  const options = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
  return await vscode.window.withProgress(options, (progress, token) => {
    const stop = new AbortController();
    token.onCancellationRequested(() => stop.abort());
    return work(stop.signal, progress);
  });
}

/** Milliseconds; what ends sooner is not worth a notification. */
const moment = 1_000;

/** The same for work that is quick as a rule: it shows only when it takes longer than a moment. */
export async function withLateProgress<Result>(
  title: string,
  work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result> {
  const stop = new AbortController();
  const early = { message: '', increment: 0 };
  let shown: Progress = {
    report: ({ message, increment }) =>
      Object.assign(early, { message, increment: early.increment + increment }),
  };
  const working = work(stop.signal, { report: (step) => shown.report(step) });
  const over = working.then(
    () => true,
    () => true,
  );
  if (await Promise.race([over, sleep(moment, false, { ref: false })])) return await working;
  return await withProgress(title, async (signal, progress) => {
    shown = progress;
    if (early.increment > 0) progress.report(early);
    signal.addEventListener('abort', () => stop.abort());
    return await working;
  });
}

/** Says "3 of 12" when it hears of 3. */
export function counting(progress: Progress, all: number, l10n: FormattingLocalizer): (done: number) => void {
  let reported = 0;
  return (done) => {
    const percent = (done / all) * 100;
    const message = l10n.t('{0} of {1}', l10n.count(done), l10n.count(all));
    progress.report({ message, increment: percent - reported });
    reported = percent;
  };
}

/** Shows a progress bar in the Kafka view while the task runs. */
export function withViewProgress<Result>(task: () => Promise<Result>): Thenable<Result> {
  return vscode.window.withProgress({ location: { viewId: 'eddy.explorer' } }, task);
}
