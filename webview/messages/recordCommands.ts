/** The actions on the current message. Its details and its context menu both show this list. */
import * as l10n from '@vscode/l10n';
import type { RecordDetail, RecordPosition } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { MenuItemOptions } from '../controls/moreMenu.ts';
import { post } from '../page/host.ts';
import { clusterLifetime } from '../page/lifetime.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import {
  copySelected,
  editAndResend,
  exportRecords,
  filterByField,
  keepSelected,
} from './messagesActions.ts';
import { isSamePosition, markedRows, toPosition } from './messagesState.ts';
import { isRowSelected, selectedPositions, sendBack } from './multiSelection.ts';
import { startTrace } from './traceActions.ts';

interface RecordCommands {
  readonly resend: MenuItemOptions;
  /** Undefined unless the message is a dead letter. */
  readonly sendBack: MenuItemOptions | undefined;
  readonly others: readonly MenuItemOptions[];
}

/** The message of "Select for compare". The host retains its content while another topic is shown. */
const compareBase = clusterLifetime.signal<RecordPosition | null>(null);

export function listRecordCommands(detail: RecordDetail): RecordCommands {
  const { key, value } = detail;
  return {
    resend: { label: l10n.t('Edit and resend'), icon: 'edit', onPress: editAndResend, tooltip: 'E' },
    sendBack: createSendBack(detail),
    others: [
      {
        label: l10n.t('Filter by a field…'),
        icon: 'filter',
        onPress: () => filterByField(null),
        tooltip: 'F',
      },
      {
        label: l10n.t('Trace…'),
        icon: 'git-merge',
        onPress: () => startTrace(null),
        tooltip: l10n.t('Find the key, a header, or a field of this message in all topics (T)'),
      },
      ...listCompareCommands(toPosition(detail)),
      {
        label: l10n.t('Copy value'),
        icon: 'copy',
        onPress: () => copySelected('value'),
        disabled: value === null,
      },
      { label: l10n.t('Copy key'), icon: 'copy', onPress: () => copySelected('key'), disabled: key === null },
      {
        label: l10n.t('Copy for a .kafka file'),
        icon: 'copy',
        onPress: () => copySelected('kafka'),
        tooltip: 'C',
      },
      { label: l10n.t('Keep as test message'), icon: 'pin', onPress: keepSelected, disabled: value === null },
      { label: l10n.t('Export…'), icon: 'export', onPress: exportRecords },
    ],
  };
}

function createSendBack(detail: RecordDetail): MenuItemOptions | undefined {
  if (detail.originalTopic === null) return undefined;
  const count = selectedPositions.value.length;
  const hasOthers = markedRows.value !== null && (count > 1 || !isRowSelected(detail));
  const label = hasOthers ? l10n.t('Send back selected ({0})', count) : l10n.t('Send back');
  const description = hasOthers ? label : l10n.t('Send back to {0}', detail.originalTopic);
  return disableIfReadOnly({ label, icon: 'reply', onPress: sendBack, tooltip: `${description} (B)` });
}

/** Follows the commands with which VS Code's Explorer compares files. */
function listCompareCommands(position: RecordPosition): readonly MenuItemOptions[] {
  const [left, right, third] = selectedPositions.value;
  if (left !== undefined && right !== undefined && third === undefined) {
    const onPress = (): void => post({ type: 'compareRecords', left, right });
    return [{ label: l10n.t('Compare the two messages'), icon: 'diff', onPress }];
  }
  const select: MenuItemOptions = {
    label: l10n.t('Select for compare'),
    icon: 'diff',
    onPress() {
      compareBase.value = position;
      post({ type: 'selectForCompare', position });
    },
  };
  const base = compareBase.value;
  if (base === null || isSamePosition(base, position)) return [select];
  const compare: MenuItemOptions = {
    label: l10n.t('Compare with selected'),
    icon: 'diff',
    tooltip: `${base.topic}, ${l10n.t('partition {0}, offset {1}', base.partition, base.offset)}`,
    onPress: () => post({ type: 'compareRecords', left: null, right: position }),
  };
  return [compare, select];
}
