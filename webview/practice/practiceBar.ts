/**
 * Renders the bar that sets the number and rate of practice consumers, at the top of the Publish and Groups
 * views.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  GroupSnapshot,
  PracticeProtocol,
  PracticeRow,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/dashboard/dashboardProtocol.ts';
import { dropdown, radioGroup } from '../controls.ts';
import type { NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import { describeConsumerCount } from './describeConsumerCount.ts';
import { groupPracticeFailures } from './failures.ts';
import { choosePracticeProtocol, setPracticeRate } from './practiceActions.ts';

export const maxConsumers = 5;

const defaultRate = 50;
const rates = [1, 5, 10, 20, 50, 100, 200, 500, 1_000];

export interface PracticeInput {
  readonly strings: DashboardStrings;
  readonly numbers: NumberFormatter;
  /** The practice consumers in this group on this topic. */
  readonly running: readonly PracticeRow[];
  /** The requested number of consumers. The host may not have started them yet. */
  readonly count: number;
  readonly canAddConsumers: boolean;
  readonly setCount: (count: number) => void;
}

/** Returns true for share and streams groups, which practice consumers cannot join. */
export function isUnsupportedGroupType({ kind }: GroupSnapshot): boolean {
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
  readonly target: WatchTarget;
  readonly partitions: number;
  /** The snapshot of the watched group, if that is also the group of the practice consumers. */
  readonly snapshot: GroupSnapshot | undefined;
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
  const { strings, snapshot } = input;
  const otherMembers = snapshot?.consumers.filter((consumer) => !consumer.practice).length ?? 0;
  return html`<section class="practice" aria-label=${strings.practiceConsumers} data-region tabindex="-1">
    <h2 title=${strings.practiceExplained}>${strings.practiceConsumers}</h2>
    ${snapshot !== undefined && isUnsupportedGroupType(snapshot) ? nothing : renderControls(input, otherMembers)}
    ${renderHint(input, otherMembers)}${end}
  </section>`;
}

function renderControls(input: PracticeBarInput, otherMembers: number): TemplateResult {
  const { strings, running, partitions } = input;
  const counts = Array.from({ length: maxConsumers + 1 }, (_, count) => String(count));
  return html`${radioGroup({
    label: strings.howMany,
    value: String(input.count),
    disabled: !input.canAddConsumers,
    options: counts.map((count) => ({
      value: count,
      label: count,
      name: `${count}: ${describeConsumerCount(Number(count), otherMembers, partitions, strings)}`,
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
  const { strings, target, count, elsewhere, partitions, snapshot } = input;
  const [failure] = groupPracticeFailures(input.running, strings);
  if (failure !== undefined) {
    const text = `${failure.names.join(', ')} ${failure.error}`;
    return html`<span class="fact bad grow" title=${text}>${icon('error')}<span class="cut">${text}</span></span>`;
  }
  const text =
    snapshot !== undefined && isUnsupportedGroupType(snapshot)
      ? strings.practiceOtherKind
      : !input.canAddConsumers && target.topic !== ''
        ? strings.practiceNeedsTopic
        : elsewhere !== undefined
          ? fillPlaceholders(strings.practiceElsewhere, elsewhere.consumers.length, elsewhere.topic)
          : count === 0
            ? strings.practiceExplained
            : describeConsumerCount(count, otherMembers, partitions, strings);
  return html`<span class="muted cut grow" title=${text}>${text}</span>`;
}

/**
 * Renders the `group.protocol` values. If the cluster does not support the consumer protocol, the tooltip
 * explains why.
 */
function renderProtocolDropdown({
  strings,
  running,
  protocol,
  support,
  target,
}: PracticeBarInput): TemplateResult {
  const isSupported = support === 'served';
  const reason = support === 'off' ? strings.protocolOff : support === 'absent' ? strings.protocolAbsent : '';
  return dropdown({
    label: `${strings.practiceProtocol} ${reason}`.trim(),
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
  { strings, numbers }: PracticeInput,
  name: string | null,
  value: number | undefined,
  disabled: boolean,
): TemplateResult {
  const all = [...new Set([...rates, value ?? defaultRate])].sort((a, b) => a - b);
  const mixedRateOptions = value === undefined ? [{ value: '', label: strings.speedsDiffer }] : [];
  return dropdown({
    label: name === null ? strings.speedOfAll : fillPlaceholders(strings.speedOf, name),
    value: String(value ?? ''),
    options: [
      ...mixedRateOptions,
      ...all.map((rate) => ({
        value: String(rate),
        label: fillPlaceholders(strings.upTo, numbers.count(rate)),
      })),
    ],
    disabled,
    onChoose: (selected) => {
      if (selected !== '') setPracticeRate(name, Number(selected));
    },
  });
}
