/** Progress notifications for work that is usually fast, and for work that counts its items. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { HostDialogs, Progress } from './dashboardHost.ts';

/** Work that finishes within this time shows no notification. */
const progressDelayMs = 1_000;

/**
 * Like `withProgress`, for work that is usually fast. The notification appears only after `progressDelayMs`.
 */
export async function withDelayedProgress<Result>(
  host: Pick<HostDialogs, 'withProgress'>,
  title: string,
  work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const buffered = { message: '', increment: 0 };
  let reporter: Progress = {
    report: ({ message, increment }) =>
      Object.assign(buffered, { message, increment: buffered.increment + increment }),
  };
  const task = work(controller.signal, { report: (step) => reporter.report(step) });
  const settled = task.then(
    () => true,
    () => true,
  );
  if (await Promise.race([settled, sleep(progressDelayMs, false, { ref: false })])) return await task;
  return await host.withProgress(title, async (signal, progress) => {
    reporter = progress;
    if (buffered.increment > 0) progress.report(buffered);
    signal.addEventListener('abort', () => controller.abort());
    return await task;
  });
}

/** Returns a callback that reports a count as progress, such as "3 of 12". */
export function createCountReporter(
  progress: Progress,
  total: number,
  l10n: FormattingLocalizer,
): (done: number) => void {
  let reportedPercent = 0;
  return (done) => {
    const percent = (done / total) * 100;
    const message = l10n.t('{0} of {1}', l10n.count(done), l10n.count(total));
    progress.report({ message, increment: percent - reportedPercent });
    reportedPercent = percent;
  };
}
