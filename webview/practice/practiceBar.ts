/**
 * Renders the bar that sets the number and rate of practice consumers, at the top of the Publish and Groups
 * views.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  GroupTopicSnapshot,
  PracticeProtocol,
  PracticeRow,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { dropdown, radioGroup } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { isReadOnly } from '../state/state.ts';
import { countOtherMembers, describeConsumerCount } from './describeConsumerCount.ts';
import { groupPracticeFailures } from './failures.ts';
import { choosePracticeProtocol, setPracticeRate } from './practiceActions.ts';

export const maxConsumers = 5;

const defaultRate = 50;
const rates = [1, 5, 10, 20, 50, 100, 200, 500, 1_000];

export interface PracticeInput {
  readonly numbers: NumberFormatter;
  /** The practice consumers in this group on this topic. */
  readonly running: readonly PracticeRow[];
  /** The requested number of consumers. The host may not have started them yet. */
  readonly count: number;
  readonly canAddConsumers: boolean;
  readonly setCount: (count: number) => void;
}

/** Returns true for share and streams groups, which practice consumers cannot join. */
export function isUnsupportedGroupType({ kind }: GroupTopicSnapshot): boolean {
  return kind === 'share' || kind === 'streams';
}

/** Returns the protocol of the running consumers, or the selected one if none is running. */
export function getEffectiveProtocol(
  practice: PracticeStatus,
  running: readonly PracticeRow[],
  selected: PracticeProtocol,
) {
  return running.length > 0 ? practice.protocol : selected;
}

/** Returns the practice consumers of a group on a topic. They all run on one group and topic at a time. */
export function getRunningConsumers(practice: PracticeStatus, target: WatchTarget): readonly PracticeRow[] {
  return practice.group === target.group && practice.topic === target.topic ? practice.consumers : [];
}

export interface PracticeBarInput extends PracticeInput {
  /** True if the view's status line reports idle consumers, so that the hint omits them. */
  readonly hasIdleStatus?: boolean;
  readonly target: WatchTarget;
  readonly partitions: number;
  /** The snapshot of the watched group, if that is also the group of the practice consumers. */
  readonly snapshot: GroupTopicSnapshot | undefined;
  /**
   * The group protocol of the running consumers. If none is running, the protocol that new consumers will
   * use.
   */
  readonly protocol: PracticeProtocol;
  readonly support: ProtocolSupport | undefined;
  /** The practice consumers, if they are running on another group or topic. */
  readonly elsewhere: PracticeStatus | undefined;
}

/** Renders the bar with the consumer count (0 to 5), the rate, and a hint. `end` is appended to it. */
export function renderPracticeBar(
  input: PracticeBarInput,
  end: TemplateResult | typeof nothing = nothing,
): TemplateResult {
  const { snapshot } = input;
  const otherMembers = snapshot === undefined ? 0 : countOtherMembers(snapshot, input.target.topic);
  return html`<section class="practice" aria-label=${l10n.t('Practice consumers')} data-region tabindex="-1">
    <h2 title=${l10n.t('Real group members that show how lag builds up')}>${l10n.t('Practice consumers')}</h2>
    ${snapshot !== undefined && isUnsupportedGroupType(snapshot) ? nothing : renderControls(input, otherMembers)}
    ${renderHint(input, otherMembers)}${end}
  </section>`;
}

function renderControls(input: PracticeBarInput, otherMembers: number): TemplateResult {
  const { running, partitions } = input;
  const counts = Array.from({ length: maxConsumers + 1 }, (_, count) => String(count));
  return html`${radioGroup({
    label: l10n.t('Number of practice consumers'),
    value: String(input.count),
    disabled: !input.canAddConsumers || isReadOnly.value,
    options: counts.map((count) => ({
      value: count,
      label: count,
      name: `${count}: ${describeConsumerCount(Number(count), otherMembers, partitions)}`,
    })),
    onChoose: (count) => input.setCount(Number(count)),
  })}
    ${renderRateDropdown(input, null, getCommonRate(running), running.length === 0)}
    ${renderProtocolDropdown(input)}`;
}

/**
 * Renders the error that prevents the consumers from joining. Without an error, renders a hint about how the
 * consumers share the partitions.
 */
function renderHint(input: PracticeBarInput, otherMembers: number): TemplateResult {
  const { target, count, elsewhere, partitions, snapshot } = input;
  const isIdleReported = input.hasIdleStatus === true && count + otherMembers > partitions;
  const [failure] = groupPracticeFailures(input.running);
  if (failure !== undefined) {
    const text = `${failure.names.join(', ')} ${failure.error}`;
    return html`<span class="fact bad grow" title=${text}>${icon('error')}<span class="cut">${text}</span></span>`;
  }
  if (isReadOnly.value)
    return html`<span class="muted cut grow">${l10n.t('The cluster is read-only.')}</span>`;
  const text =
    snapshot !== undefined && isUnsupportedGroupType(snapshot)
      ? l10n.t('Practice consumers cannot join this kind of group.')
      : !input.canAddConsumers && target.topic !== ''
        ? l10n.t('Create the topic above to use practice consumers.')
        : elsewhere !== undefined
          ? l10n.t(
              'Practice consumers running on {1}: {0}. Select a number to move them to this topic.',
              elsewhere.consumers.length,
              elsewhere.topic,
            )
          : count === 0 || isIdleReported
            ? l10n.t('Real group members that show how lag builds up')
            : describeConsumerCount(count, otherMembers, partitions);
  const isOptional = input.canAddConsumers && elsewhere === undefined;
  return html`<span class="muted cut grow ${isOptional ? 'optional-hint' : ''}" title=${text}>${text}</span>`;
}

/**
 * Renders the `group.protocol` values. If the cluster does not support the consumer protocol, the tooltip
 * explains why.
 */
function renderProtocolDropdown({ running, protocol, support, target }: PracticeBarInput): TemplateResult {
  const isSupported = support === 'served';
  const reason =
    support === 'off'
      ? l10n.t('The consumer protocol is off in this cluster (group.version 0).')
      : support === 'absent'
        ? l10n.t('This cluster does not support the consumer protocol (Kafka 4.0 or later).')
        : '';
  return dropdown({
    label: `${l10n.t('Group protocol (group.protocol)')} ${reason}`.trim(),
    value: isSupported || running.length > 0 ? protocol : 'classic',
    options: [
      { value: 'classic', label: 'classic' },
      { value: 'consumer', label: 'consumer', disabled: !isSupported },
    ],
    onChoose: (selected) => choosePracticeProtocol(target, selected === 'consumer' ? 'consumer' : 'classic'),
  });
}

/** Returns the rate that all consumers share, or undefined if their rates differ. */
function getCommonRate(running: readonly PracticeRow[]): number | undefined {
  const [rate = defaultRate, ...others] = new Set(running.map((row) => row.messagesPerSecond));
  return others.length === 0 ? rate : undefined;
}

/** Renders the dropdown that sets the rate of the named consumer, or of all consumers if `name` is null. */
export function renderRateDropdown(
  { numbers }: PracticeInput,
  name: string | null,
  value: number | undefined,
  disabled: boolean,
): TemplateResult {
  const all = [...new Set([...rates, value ?? defaultRate])].sort((a, b) => a - b);
  const mixedRateOptions = value === undefined ? [{ value: '', label: l10n.t('varies') }] : [];
  return dropdown({
    label:
      name === null
        ? l10n.t('Messages per second per consumer')
        : l10n.t('Messages per second for {0}', name),
    value: String(value ?? ''),
    options: [
      ...mixedRateOptions,
      ...all.map((rate) => ({
        value: String(rate),
        label: `≤${l10n.t('{0}/s', numbers.count(rate))}`,
      })),
    ],
    disabled,
    onChoose: (selected) => {
      if (selected !== '') setPracticeRate(name, Number(selected));
    },
  });
}
