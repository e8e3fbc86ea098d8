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
import { choice, dropdown } from '../controls.ts';
import { icon } from '../icons.ts';
import type { Numbers } from '../words.ts';
import { consequenceOf } from './consequence.ts';
import { failuresOf } from './failures.ts';
import { choosePracticeProtocol, setPracticeRate } from './practiceActions.ts';

export const mostConsumers = 5;

const usualRate = 50;
const rates = [1, 5, 10, 20, 50, 100, 200, 500, 1_000];

export interface PracticeInput {
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
  /** Those in this group on this topic. */
  readonly running: readonly PracticeRow[];
  /** How many are wanted: what was pressed last, before the host has followed. */
  readonly count: number;
  readonly canPractise: boolean;
  readonly setCount: (count: number) => void;
}

/** Only consumer groups take practice consumers. */
export function isOtherKind({ kind }: GroupSnapshot): boolean {
  return kind === 'share' || kind === 'streams';
}

/** What those that run speak, and what the next would. */
export function protocolOf(
  practice: PracticeStatus,
  running: readonly PracticeRow[],
  chosen: PracticeProtocol,
) {
  return running.length > 0 ? practice.protocol : chosen;
}

/** The practice consumers of a group on a topic; they run in one place at a time. */
export function runningHere(practice: PracticeStatus, target: WatchTarget): readonly PracticeRow[] {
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
export function practiceBar(
  input: PracticeBarInput,
  end: TemplateResult | typeof nothing = nothing,
): TemplateResult {
  const { strings, snapshot } = input;
  const own = snapshot?.consumers.filter((one) => !one.practice).length ?? 0;
  return html`<section class="practice" aria-label=${strings.practiceConsumers} data-region tabindex="-1">
    <h2 title=${strings.practiceExplained}>${strings.practiceConsumers}</h2>
    ${snapshot !== undefined && isOtherKind(snapshot) ? nothing : controls(input, own)}
    ${wordsOf(input, own)}${end}
  </section>`;
}

function controls(input: PracticeBarInput, own: number): TemplateResult {
  const { strings, running, partitions } = input;
  const counts = Array.from({ length: mostConsumers + 1 }, (_, count) => String(count));
  return html`${choice({
    label: strings.howMany,
    value: String(input.count),
    disabled: !input.canPractise,
    options: counts.map((count) => ({
      value: count,
      label: count,
      name: `${count}: ${consequenceOf(Number(count), own, partitions, strings)}`,
    })),
    onChoose: (count) => input.setCount(Number(count)),
  })}
    ${rateDropdown(input, null, rateOfAll(running), running.length === 0)}
    ${protocolDropdown(input)}`;
}

/** What keeps them out of their group, else what their number means. */
function wordsOf(input: PracticeBarInput, own: number): TemplateResult {
  const { strings, target, count, elsewhere, partitions, snapshot } = input;
  const [failure] = failuresOf(input.running, strings);
  if (failure !== undefined) {
    const words = `${failure.names.join(', ')} ${failure.error}`;
    return html`<span class="fact bad grow" title=${words}>${icon('error')}<span class="cut">${words}</span></span>`;
  }
  const words =
    snapshot !== undefined && isOtherKind(snapshot)
      ? strings.practiceOtherKind
      : !input.canPractise && target.topic !== ''
        ? strings.practiceNeedsTopic
        : elsewhere !== undefined
          ? fillPlaceholders(strings.practiceElsewhere, elsewhere.consumers.length, elsewhere.topic)
          : count === 0
            ? strings.practiceExplained
            : consequenceOf(count, own, partitions, strings);
  return html`<span class="muted cut grow" title=${words}>${words}</span>`;
}

/**
 * Kafka's own words, as in `group.protocol`. Where the cluster does not serve the new one, the control says
 * why.
 */
function protocolDropdown({ strings, running, protocol, support, target }: PracticeBarInput): TemplateResult {
  const isServed = support === 'served';
  const why = support === 'off' ? strings.protocolOff : support === 'absent' ? strings.protocolAbsent : '';
  return dropdown({
    label: `${strings.practiceProtocol} ${why}`.trim(),
    value: isServed || running.length > 0 ? protocol : 'classic',
    options: [
      { value: 'classic', label: 'classic' },
      { value: 'consumer', label: 'consumer', disabled: !isServed },
    ],
    onChoose: (chosen) => choosePracticeProtocol(target, chosen === 'consumer' ? 'consumer' : 'classic'),
  });
}

/** undefined when each has its own. */
function rateOfAll(running: readonly PracticeRow[]): number | undefined {
  const [rate = usualRate, ...others] = new Set(running.map((row) => row.messagesPerSecond));
  return others.length === 0 ? rate : undefined;
}

/** The speed of one of them by name, or of all. */
export function rateDropdown(
  { strings, numbers }: PracticeInput,
  name: string | null,
  value: number | undefined,
  disabled: boolean,
): TemplateResult {
  const all = [...new Set([...rates, value ?? usualRate])].sort((one, other) => one - other);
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
    onChoose: (chosen) => {
      if (chosen !== '') setPracticeRate(name, Number(chosen));
    },
  });
}
