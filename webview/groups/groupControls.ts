/** Renders the end of the Groups toolbar: the options of the chart, and the menu of the group's actions. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupTopicSnapshot, PracticeStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { dropdown, iconButton, radioGroup } from '../controls/controls.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { isUnsupportedGroupType } from '../practice/practiceBar.ts';
import { isNarrowWindow, isShortWindow } from '../rendering/windowSize.ts';
import { hostCan } from '../state/state.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { runGroupAction, setSpan, setUnit, spans, togglePause, togglePracticeBar } from './groupsActions.ts';
import { type ChartSpan, type LagUnit, showsRates } from './groupsState.ts';
import { isPracticeGroup } from './practiceVisibility.ts';

interface ControlsInput {
  readonly practice: PracticeStatus;
  readonly paused: boolean;
  readonly unit: LagUnit;
  readonly span: ChartSpan;
}

/** In a narrow window, the options move into the menu. The axes of the chart still show their values. */
export function renderGroupControls(snapshot: GroupTopicSnapshot, input: ControlsInput): TemplateResult {
  const renderMenu = (content: TemplateResult): TemplateResult =>
    moreMenu({ id: 'group-menu', label: l10n.t('More group actions'), content });
  const actions = html`${renderActions(snapshot, input.practice)}${isShortWindow.value || isNarrowWindow.value ? renderRatesItem() : nothing}`;
  const options = renderChartOptions(input);
  const pause = iconButton({
    icon: input.paused ? 'play' : 'debug-pause',
    label: input.paused ? l10n.t('Resume (Space)') : l10n.t('Pause (Space)'),
    onPress: togglePause,
  });
  if (isNarrowWindow.value) return html`${pause}${renderMenu(html`${actions}<hr>${options}`)}`;
  return html`<span class="group-controls">${options}${pause}${renderMenu(actions)}</span>`;
}

function renderRatesItem(): TemplateResult {
  return menuItem({
    label: showsRates.value ? l10n.t('Hide rates plot') : l10n.t('Show rates plot'),
    icon: showsRates.value ? 'fold' : 'unfold',
    onPress() {
      showsRates.value = !showsRates.value;
    },
  });
}

function renderChartOptions({ unit, span }: ControlsInput): TemplateResult {
  const units = radioGroup({
    label: l10n.t('Lag unit'),
    options: [
      { value: 'messages', label: l10n.t('messages') },
      { value: 'seconds', label: l10n.t('seconds') },
    ],
    value: unit,
    onChoose: setUnit,
  });
  const timeSpans = dropdown({
    label: l10n.t('Time span'),
    value: span,
    options: spans.map((value) => ({
      value,
      label: value === 'auto' ? l10n.t('all data') : l10n.t('last {0} min', value),
    })),
    onChoose: setSpan,
  });
  return html`<span class="chart-options"><span class="muted">${l10n.t('Chart')}</span>${units}${timeSpans}</span>`;
}

/** Kafka cannot remove members from some group types. */
function renderActions(snapshot: GroupTopicSnapshot, practice: PracticeStatus): TemplateResult {
  const canRemove = snapshot.canRemove || snapshot.kind === 'classic';
  const offersPractice = !isPracticeGroup(snapshot, practice) && !isUnsupportedGroupType(snapshot);
  const practiceItem = menuItem({
    label: l10n.t('Practice consumers'),
    icon: 'beaker',
    onPress: () => togglePracticeBar(snapshot.group),
  });
  const codeItem = menuItem({
    label: l10n.t('Go to code'),
    icon: 'file-code',
    onPress: () => runGroupAction('goToCode'),
  });
  const removeItem = menuItem(
    disableIfReadOnly({
      label: l10n.t('Remove member…'),
      icon: 'circle-slash',
      onPress: () => runGroupAction('removeMember'),
    }),
  );
  return html`${menuItem(disableIfReadOnly({ label: l10n.t('Reset offsets…'), icon: 'debug-step-back', onPress: () => runGroupAction('resetOffsets') }))}
    ${hostCan('editorCommands') ? codeItem : nothing}
    ${offersPractice ? practiceItem : nothing}${canRemove ? removeItem : nothing}
    ${menuItem(disableIfReadOnly({ label: l10n.t('Delete group…'), icon: 'trash', onPress: () => runGroupAction('delete') }))}`;
}
