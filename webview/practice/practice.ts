/** Practice consumers: how many and how fast. The same line stands at the top of Publish and of Groups. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  GroupSnapshot,
  PanelStrings,
  PracticeProtocol,
  PracticeRow,
  PracticeStatus,
  ProtocolSupport,
  WatchTarget,
} from '../../src/dashboard/dashboardProtocol.ts';
import { dropdown, radioGroup } from '../controls.ts';
import { icon } from '../icons.ts';
import type { NumberFormatter } from '../words.ts';
import { describeConsumerCount } from './consequence.ts';
import { groupPracticeFailures } from './failures.ts';
import { choosePracticeProtocol, setPracticeRate } from './practiceActions.ts';

export const maxConsumers = 5;

const defaultRate = 50;
const rates = [1, 5, 10, 20, 50, 100, 200, 500, 1_000];

export interface PracticeInput {
  readonly strings: PanelStrings;
  readonly numbers: NumberFormatter;
  /** Those in this group on this topic. */
  readonly running: readonly PracticeRow[];
  /** How many are wanted: what was pressed last, before the host has followed. */
  readonly count: number;
  readonly canAddConsumers: boolean;
  readonly setCount: (count: number) => void;
}

/** Only consumer groups take practice consumers. */
export function isUnsupportedGroupType({ kind }: GroupSnapshot): boolean {
  return kind === 'share' || kind === 'streams';
}

/** What those that run speak, and what the next would. */
export function getEffectiveProtocol(
  practice: PracticeStatus,
  running: readonly PracticeRow[],
  selected: PracticeProtocol,
) {
  return running.length > 0 ? practice.protocol : selected;
}

/** The practice consumers of a group on a topic; they run in one place at a time. */
export function getRunningConsumers(practice: PracticeStatus, target: WatchTarget): readonly PracticeRow[] {
  return practice.group === target.group && practice.topic === target.topic ? practice.consumers : [];
}

export interface PracticeBarInput extends PracticeInput {
  readonly target: WatchTarget;
  readonly partitions: number;
  /** The watched group, when it is the one the consumers are in. */
  readonly snapshot: GroupSnapshot | undefined;
  /** Of those that run, or of the next. */
  readonly protocol: PracticeProtocol;
  readonly support: ProtocolSupport | undefined;
  /** Practice consumers that run for another group or topic. */
  readonly elsewhere: PracticeStatus | undefined;
}

/** One line: 0 to 5 consumers, their speed, and what the number means; `end` stands at its end. */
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

/** What keeps them out of their group, else what their number means. */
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
 * Kafka's own words, as in `group.protocol`. Where the cluster does not serve the new one, the control says
 * why.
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

/** undefined when each has its own. */
function getCommonRate(running: readonly PracticeRow[]): number | undefined {
  const [rate = defaultRate, ...others] = new Set(running.map((row) => row.messagesPerSecond));
  return others.length === 0 ? rate : undefined;
}

/** The speed of one of them by name, or of all. */
export function renderRateDropdown(
  { strings, numbers }: PracticeInput,
  name: string | null,
  value: number | undefined,
  disabled: boolean,
): TemplateResult {
  const all = [...new Set([...rates, value ?? defaultRate])].sort((a, b) => a - b);
  const mixed = value === undefined ? [{ value: '', label: strings.speedsDiffer }] : [];
  return dropdown({
    label: name === null ? strings.speedOfAll : fillPlaceholders(strings.speedOf, name),
    value: String(value ?? ''),
    options: [
      ...mixed,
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
