/** The parts of progress reporting that all hosts share. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { Progress } from './dashboardHost.ts';

/** Work that finishes within this time shows no notification. */
export const longWorkMs = 3_000;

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
