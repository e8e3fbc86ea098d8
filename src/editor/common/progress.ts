/** Shows the progress of work. Only long work that can be cancelled gets a notification. */
import * as vscode from 'vscode';
import { withTimeout } from '../../base/async/withTimeout.ts';
import type { Progress } from '../../views/dashboard/host/dashboardHost.ts';
import { longWorkMs } from '../../views/dashboard/host/progress.ts';
import { escapeLinksAndIcons } from './escapeLinksAndIcons.ts';

type Indicator = vscode.Progress<{ message: string; increment?: number }>;

/** The progress starts in the status bar, and moves to a notification after `longWorkMs`. */
export async function withProgress<Result>(
  title: string,
  work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  let indicator: Indicator | undefined;
  let total = { message: '', increment: 0 };
  // An increment of 0 would stop the animation of a bar whose length is unknown.
  const display: Progress['report'] = (step) =>
    indicator?.report(total.increment > 0 ? step : { message: step.message });
  const task = work(controller.signal, {
    report(step) {
      total = { message: step.message, increment: total.increment + step.increment };
      display(step);
    },
  });
  const isLong = await withStatusProgress(title, (progress) => {
    indicator = progress;
    display(total);
    return takesLong(task);
  });
  if (!isLong) return await task;
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: escapeLinksAndIcons(title),
    cancellable: true,
  };
  return await vscode.window.withProgress(options, (progress, token) => {
    token.onCancellationRequested(() => controller.abort());
    indicator = escapeReports(progress);
    display(total);
    return task;
  });
}

/** Shows the progress in the status bar only. */
export function withStatusProgress<Result>(
  title: string,
  work: (progress: Indicator) => Promise<Result>,
): Thenable<Result> {
  const options = { location: vscode.ProgressLocation.Window, title: escapeLinksAndIcons(title) };
  return vscode.window.withProgress(options, (progress) => work(escapeReports(progress)));
}

function escapeReports(indicator: Indicator): Indicator {
  return { report: (step) => indicator.report({ ...step, message: escapeLinksAndIcons(step.message) }) };
}

function takesLong(task: Promise<unknown>): Promise<boolean> {
  const ending = Promise.allSettled([task]).then(() => false);
  return withTimeout(ending, longWorkMs, () => true);
}

/** Shows a progress bar in the Kafka view while the task runs. */
export function withViewProgress<Result>(task: () => Promise<Result>): Thenable<Result> {
  return vscode.window.withProgress({ location: { viewId: 'eddy.explorer' } }, task);
}
