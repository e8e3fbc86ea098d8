/** Renders the pickers of the picture's topic, group and partitions. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import type { ClusterView, TopicPicture } from '../../src/views/dashboard/dashboardProtocol.ts';
import { Combobox } from '../controls/combobox.ts';
import { iconButton } from '../controls/controls.ts';
import { menuItem, moreMenu } from '../controls/moreMenu.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import * as frame from '../state/state.ts';
import { foldGroupOptions } from '../texts/temporaryGroups.ts';
import { revealPicture } from './clusterActions.ts';
import * as state from './clusterState.ts';
import { getClearFaultsAction } from './headline.ts';
import { changeTarget, chooseTopic } from './pictureTarget.ts';

const topicCombobox = new Combobox('cluster-topic');
const groupCombobox = new Combobox('cluster-group');
const pageCombobox = new Combobox('cluster-page');

export function renderPictureToolbar(view: ClusterView): TemplateResult {
  const picture = state.picture.value;
  const { topics, completeness } = frame.cluster.value;
  const topicPicker = renderPicker(topicCombobox, {
    label: l10n.t('Topic'),
    icon: 'list-flat',
    value: picture?.topic ?? '',
    options: topics.map(({ name }) => name),
    placeholder: l10n.t('Select a topic'),
    incompleteReason: explainIncompleteList('topics', completeness.topics, l10n),
    onChoose: chooseTopic,
  });
  return html`<div class="bar cluster-bar" role="toolbar" aria-label=${l10n.t('Cluster')} data-region>
    ${topicPicker}${picture?.group ? renderGroupPicker(picture, picture.group.name) : nothing}
    ${picture ? renderPager(picture) : nothing}${renderMenu(view)}
  </div>`;
}

type PickerOptions = Omit<Parameters<Combobox['template']>[0], 'noMatch' | 'more'>;

function renderPicker(combobox: Combobox, options: PickerOptions): TemplateResult {
  const field = combobox.template({
    ...options,
    noMatch: l10n.t('No matches'),
    more: (count) => l10n.t('{0} more. Type to filter.', count),
    selectsFirstMatch: true,
    onChoose(value) {
      if (!options.options.includes(value)) return;
      options.onChoose(value);
      revealPicture();
    },
  });
  return html`<span class="pick" ${inlineStyle({ '--name-length': String(options.value.length) })}>${field}</span>`;
}

function renderGroupPicker({ topic, groups }: TopicPicture, value: string): TemplateResult {
  return renderPicker(groupCombobox, {
    label: l10n.t('Group'),
    icon: 'organization',
    value,
    options: groups.toSorted(),
    fold: foldGroupOptions(groups, value),
    cutsEnd: true,
    placeholder: l10n.t('Select a group'),
    incompleteReason: explainIncompleteList('groups', frame.cluster.value.completeness.groups, l10n),
    onChoose: (group) => changeTarget({ topic, group }),
  });
}

function renderPager({
  topic,
  partitions,
  partitionCount,
  pageSize,
}: TopicPicture): TemplateResult | typeof nothing {
  if (partitionCount <= pageSize) return nothing;
  const first = partitions[0]?.partition ?? 0;
  const last = partitions.at(-1)?.partition ?? 0;
  const show = (partition: number): void => changeTarget({ topic, partition });
  const picker = renderPicker(pageCombobox, {
    label: l10n.t('Partition'),
    icon: 'search',
    value: l10n.t('{0} of {1}', first === last ? `P${first}` : `P${first}–P${last}`, partitionCount),
    options: Array.from({ length: partitionCount }, (_, partition) => `P${partition}`),
    cutsEnd: true,
    placeholder: l10n.t('Partition'),
    incompleteReason: undefined,
    onChoose: (name) => show(Number(name.slice(1))),
  });
  // The pages form a ring, because a button that becomes disabled loses the focus.
  const previous = () => show((first + partitionCount - 1) % partitionCount);
  const next = () => show((last + 1) % partitionCount);
  return html`<span class="fact pager">
    ${iconButton({ icon: 'chevron-left', label: l10n.t('Previous partitions'), onPress: previous })}${picker}
    ${iconButton({ icon: 'chevron-right', label: l10n.t('Next partitions'), onPress: next })}
  </span>`;
}

function renderMenu(view: ClusterView): TemplateResult {
  const display = state.getDisplay();
  const showsDetails = display.value === 'details';
  const details = menuItem({
    label: showsDetails ? l10n.t('Show picture') : l10n.t('Show quorum and broker details'),
    icon: 'server',
    onPress() {
      display.value = showsDetails ? 'picture' : 'details';
    },
  });
  const content = html`${details}${view.isControllable ? menuItem(getClearFaultsAction(view)) : nothing}`;
  return moreMenu({ id: 'cluster-menu', label: l10n.t('More cluster actions'), content });
}
