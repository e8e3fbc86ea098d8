/** Helpers that show a cancellable progress notification for long-running work. */
import * as vscode from 'vscode';
import type { Progress } from '../../views/dashboard/host/dashboardHost.ts';

export async function withProgress<Result>(
  title: string,
  work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result> {
  const options = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
  return await vscode.window.withProgress(options, (progress, token) => {
    const controller = new AbortController();
    token.onCancellationRequested(() => controller.abort());
    return work(controller.signal, progress);
  });
}

/** Shows a progress bar in the Kafka view while the task runs. */
export function withViewProgress<Result>(task: () => Promise<Result>): Thenable<Result> {
  return vscode.window.withProgress({ location: { viewId: 'eddy.explorer' } }, task);
}
