/** Renders the notices in the dashboard's header. Each one opens the view that has its remedy. */
import * as l10n from '@vscode/l10n';
import { html, type TemplateResult } from 'lit-html';
import { type LimitNotice, listLimitNotices } from '../../src/cluster/diagnosis/describeLimitStatus.ts';
import type { FaultNotice, HeaderNotice } from '../../src/views/dashboard/dashboardProtocol.ts';
import { type IconName, icon } from '../controls/icons.ts';
import { watchLinkedGroup } from '../practice/watchedGroup.ts';
import { openView } from '../state/actions.ts';
import * as state from '../state/state.ts';
import { describeFault } from '../texts/describeFault.ts';

interface NoticeView {
  readonly icon: IconName;
  readonly text: string;
  /** The lines of the tooltip. */
  readonly details: readonly string[];
  /** The group that the notice opens. Without one, it opens Cluster. */
  readonly groupId?: string | undefined;
}

export function renderHeaderNotices(): readonly TemplateResult[] {
  return state.notices.value.map(describeNotice).map(
    (notice) => html`<button
      class="header-notice warn fact"
      type="button"
      title=${notice.details.join('\n')}
      @click=${() => openRemedy(notice)}
    >${icon(notice.icon)}<span class="cut">${notice.text}</span></button>`,
  );
}

function openRemedy({ groupId }: NoticeView): void {
  openView(groupId === undefined ? 'cluster' : 'groups');
  if (groupId !== undefined) watchLinkedGroup({ group: groupId, topic: '' });
}

function describeNotice(notice: HeaderNotice): NoticeView {
  switch (notice.kind) {
    case 'faults':
      return describeFaults(notice);
    case 'writes':
      return describeWrites(listLimitNotices(notice.status, l10n));
  }
}

/** The header has room for one notice. Its tooltip has all of them. */
function describeWrites(notices: readonly LimitNotice[]): NoticeView {
  const { label, topic, groupId } = notices[0] as LimitNotice;
  const cause = groupId === undefined ? undefined : l10n.t('waiting for {0}', groupId);
  const text = [label, cause, topic].filter((part) => part !== undefined).join(' · ');
  const details = notices.flatMap((notice) => [notice.title, ...notice.details]);
  return { icon: 'warning', text, details, groupId };
}

function describeFaults({ brokers, isRegistryUnavailable }: FaultNotice): NoticeView {
  // A fault that was injected into all brokers counts once.
  const labels = new Set<string>();
  const details: string[] = [];
  const add = (label: string, detail = label): void => {
    labels.add(label);
    details.push(detail);
  };
  for (const { id, networkFault, faults } of brokers) {
    for (const label of faults.map(describeFault)) add(label, `${l10n.t('Broker {0}', id)}: ${label}`);
    if (networkFault?.kind === 'isolated') add(l10n.t('Broker {0} isolated', id));
    if (networkFault?.kind === 'slow')
      add(l10n.t('Broker {0}: {1} ms network latency added', id, networkFault.delayMs));
  }
  if (isRegistryUnavailable) add(l10n.t('Schema registry made unavailable'));
  const text = labels.size === 1 ? l10n.t('Fault: {0}', ...labels) : l10n.t('{0} faults', labels.size);
  return { icon: 'zap', text, details };
}
