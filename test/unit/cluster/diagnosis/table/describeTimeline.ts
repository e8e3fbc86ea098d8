/** Formats what the views show, next to what really happened. */
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import {
  describeNote,
  describeStatus,
} from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { explainFinding } from '../../../../../src/cluster/diagnosis/ruleTable.ts';
import type { Recording } from './recording.ts';
import type { Sample, Timeline } from './replay.ts';
import { Truth } from './truth.ts';

const l10n = { ...englishFormatter, time: () => 'TIME' };

/** Returns the status, the note and the findings. */
export function describeSample({ progress, findings }: Sample): string {
  const messages = findings.map((finding) => `${finding.rule}: ${explainFinding(finding, l10n).message}`);
  return [describeStatus(progress, l10n), describeNote(progress, l10n), ...messages]
    .filter(Boolean)
    .join(' | ');
}

export function formatElapsed(at: number, { startedAt }: Recording): string {
  return `${Math.round((at - startedAt) / 1_000)} s`;
}

/** Returns one line for each action of the test, and for each change in the kind of result. */
export function describeTimeline(recording: Recording, { samples }: Timeline): string {
  const truth = new Truth(recording);
  const lines = recording.truth
    .filter(({ type }) => type !== 'published' && type !== 'handled')
    .map(({ at, type, key = '' }) => ({ at, text: `-- ${type} ${key}` }));
  let previousKind = '';
  for (const sample of samples) {
    const { at, progress, marked } = sample;
    const text = `${getIcon(sample)} ${describeSample(sample)}`;
    const kind = text.replaceAll(/\d+|caught up|reading/g, '') + marked.length;
    if (kind === previousKind && sample !== samples.at(-1)) continue;
    previousKind = kind;
    const handled = `${truth.countEvents('handled', at)}/${truth.countEvents('published', at)}`;
    lines.push({
      at,
      text: `${text} [handled ${handled}, lag ${progress.waiting ?? '?'}, marked ${marked.length}]`,
    });
  }
  return lines
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `${formatElapsed(at, recording).padStart(7)} ${text}`)
    .join('\n');
}

function getIcon({ progress }: Sample): string {
  if ([progress, ...progress.partitions].some(needsAttention)) return '!';
  return progress.isFine ? '✓' : '·';
}
