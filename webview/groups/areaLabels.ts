/** Labels the two areas of the lag chart: the received messages, and the other messages above them. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { maxFlagsHeightPx } from './chartFlags.ts';
import { type Scale, spreadLabels } from './scale.ts';

const labelHeightPx = 16;

/** Centres each label in its area, but below the flags. An empty area has no label. */
export function renderAreaLabels(
  { lag, received }: GroupTopicSnapshot,
  scale: Scale,
  heightPx: number,
  numbers: NumberFormatter,
): readonly TemplateResult[] {
  if (lag === null || received === null) return [];
  const areas = [
    {
      from: 0,
      to: received,
      text: l10n.t('{0} received, but not committed', numbers.count(received)),
      title: l10n.t(
        'Consumers have fetched these messages, and may have processed some of them. Lag falls only when they commit.',
      ),
    },
    { from: received, to: lag, text: l10n.t('{0} not yet received', numbers.count(lag - received)) },
  ].filter(({ from, to }) => to > from);
  const freeHeightPx = Math.max(2 * labelHeightPx, heightPx - maxFlagsHeightPx);
  const toPx = (count: number): number => (count / scale.top) * heightPx;
  // A label would cover a thin area, so it is placed above the line.
  const isThin = toPx(lag) < areas.length * labelHeightPx;
  const bottoms = spreadLabels(
    areas.map(({ from, to }) => (isThin ? toPx(lag) + 2 : (toPx(from + to) - labelHeightPx) / 2)),
    labelHeightPx,
    freeHeightPx - labelHeightPx,
  );
  return areas.map(
    ({ text, title }, index) =>
      html`<span class="lb area" title=${title ?? nothing} ${inlineStyle({ bottom: `${bottoms[index] ?? 0}px` })}>${text}</span>`,
  );
}
