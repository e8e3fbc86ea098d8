/** Renders the offer to hold a silent consumer, and the button that releases it. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeHeld, describeHoldOffer } from '../../src/cluster/diagnosis/progress/describeHold.ts';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { post } from '../page/host.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';

export function renderHoldNote(
  { group, hold }: GroupTopicSnapshot,
  showsAdvice: boolean,
): TemplateResult | typeof nothing {
  if (hold === undefined) return nothing;
  const { candidates, held } = hold;
  // Without a second line, the same button changes its label, so it retains the keyboard focus.
  const lines = [
    {
      clientIds: candidates,
      isHeld: true,
      text: describeHoldOffer(candidates, l10n),
      label: l10n.t('Hold consumer'),
    },
    { clientIds: held, isHeld: false, text: describeHeld(held, l10n), label: l10n.t('Release consumer') },
  ].filter(({ clientIds }) => clientIds.length > 0);
  return html`${lines.map(({ clientIds, isHeld, text, label }) => {
    const send = (): void => post({ type: 'holdConsumers', groupId: group, clientIds, isHeld });
    const showsText = showsAdvice || !isHeld;
    return html`<p class="muted">${showsText ? text : nothing} ${linkButton(disableIfReadOnly({ label, tooltip: text, onPress: send }))}</p>`;
  })}`;
}
