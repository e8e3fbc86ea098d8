/** The text about the size of the local cluster and its limits. Pure. */

import type { LimitUsage, UsedLimit } from '../../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { formatSize } from '../../../base/text/formatSize.ts';

const mebibyte = 1024 * 1024;

/** Returns one line for each limit that the cluster uses, and one for low disk space. */
export function formatMemoryUsage(usage: LimitUsage, l10n: Localizer): string {
  const { diskBytes, overflow, lowFreeBytes } = usage;
  const isStored = diskBytes !== undefined && overflow === undefined;
  const disk = isStored ? usage : overflow;
  const lines: string[] = [];
  if (!isStored) lines.push(l10n.t('Memory: {0} of {1} MiB', ...toMebibytes(usage)));
  if (disk !== undefined)
    lines.push(l10n.t('Messages on disk: {0} of {1} MiB, counting replicas once.', ...toMebibytes(disk)));
  if (lowFreeBytes !== undefined) lines.push(l10n.t('The disk has only {0} free.', formatSize(lowFreeBytes)));
  return lines.join('\n');
}

function toMebibytes({ heldBytes, limitBytes }: UsedLimit): readonly number[] {
  return [heldBytes, limitBytes].map((bytes) => Math.round(bytes / mebibyte));
}
