/** Renders the form's options: formats, partition, timestamp, acks, schedule and tombstone. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { checkbox, dropdown, textField } from '../controls/controls.ts';
import { getCopyPlan } from './copyPlan.ts';
import { renderFieldProblems } from './draftProblems.ts';
import { renderFormatPicker } from './formatPicker.ts';
import { emptyFormat, schemaFormats } from './formats.ts';
import { changeDraft } from './publishActions.ts';
import type { FormInput } from './publishForm.ts';
import { showsOptions } from './publishState.ts';
import { createFormatChange, getFormat } from './schemaState.ts';
import { hasTemplate } from './templates.ts';
import { renderTimestampField } from './timestampField.ts';
import { getCountText, recordTypedCount } from './typedCount.ts';

const maxSends = 1_000_000;

/** @param fullValue The complete value, of which the form may show only the start. */
export function renderOptions(input: FormInput, fullValue: string): TemplateResult {
  const { draft, draftInfo, problems } = input;
  const partitions = Array.from(
    { length: draftInfo?.exists === true ? draftInfo.partitions : 0 },
    (_, index) => index,
  );
  return html`<div class="opts" ?hidden=${!showsOptions.value}>
      ${renderFormats(draft, fullValue)}
      <div class="opt"><span>${l10n.t('Partition')}</span>${dropdown({
        label: l10n.t('Partition'),
        value: draft.partition === null ? '' : String(draft.partition),
        options: [
          { value: '', label: l10n.t('Auto (by key)') },
          ...partitions.map((partition) => ({ value: String(partition), label: String(partition) })),
        ],
        onChoose: (value) => changeDraft({ partition: value === '' ? null : Number(value) }),
      })}</div>
      ${renderTimestampField(draft.timestamp)}
      <div class="opt"><span>${l10n.t('Acks')}</span>${renderAcksPicker(draft)}</div>
      <div class="opt"><span>${l10n.t('Schedule')}</span>${renderSchedulePicker(draft)}</div>
      ${draft.every === '' ? nothing : renderStopAfterField(draft)}
      <div class="opt"><span>${l10n.t('Tombstone')}</span>${checkbox({
        label: l10n.t('null value'),
        checked: draft.tombstone,
        onChange: (tombstone) => changeDraft({ tombstone }),
      })}</div>
      <div class="hint">${getOptionHint(input)}</div>
    </div>
    ${renderFieldProblems(problems, 'partition', 'timestamp', 'acks', 'every')}`;
}

function renderFormats(draft: Draft, fullValue: string): TemplateResult {
  return html`<div class="opt"><span>${l10n.t('Key format')}</span>${renderFormatPicker({
    label: l10n.t('Key format'),
    format: getFormat('key'),
    text: draft.key,
    extraFormats: [...schemaFormats, emptyFormat],
    onChoose: (format, key) => changeDraft({ ...createFormatChange('key', format || 'string'), key }),
  })}</div>
    <div class="opt"><span>${l10n.t('Value format')}</span>${renderFormatPicker({
      label: l10n.t('Value format'),
      format: getFormat('value'),
      text: fullValue,
      extraFormats: schemaFormats,
      onChoose: (format, value) => changeDraft({ ...createFormatChange('value', format || 'string'), value }),
    })}</div>`;
}

const intervals = ['200ms', '500ms', '1s', '3s', '10s', '1m', '5m', '1h'];

/**
 * Renders the dropdown for the publish interval, which corresponds to `every:` in a `.kafka` file. If an
 * interval from a file is not among the options, it is added to them.
 */
function renderSchedulePicker({ every }: Draft): TemplateResult {
  const all = every === '' || intervals.includes(every) ? intervals : [...intervals, every];
  return dropdown({
    label: l10n.t('Schedule'),
    value: every,
    options: [
      { value: '', label: l10n.t('off') },
      ...all.map((interval) => ({
        value: interval,
        label: l10n.t('every {0}', interval),
      })),
    ],
    onChoose: (interval) => changeDraft({ every: interval }),
  });
}

/**
 * Renders the number of sends after which a schedule ends. If it is empty, the schedule runs until it is
 * stopped.
 */
function renderStopAfterField(draft: Draft): TemplateResult {
  return html`<div class="opt"><span>${l10n.t('Max sends')}</span>${textField({
    label: l10n.t('Max sends'),
    value: getCountText('stopAfter', draft.stopAfter),
    placeholder: l10n.t('no limit'),
    onInput: (text) => changeDraft({ stopAfter: recordTypedCount('stopAfter', text, maxSends) }),
  })}</div>`;
}

/**
 * Renders the acks dropdown. The default is `all`, which can also be written as `-1`. The draft stores the
 * default as an empty string.
 */
function renderAcksPicker({ acks }: Draft): TemplateResult {
  const known = [
    { value: '', label: l10n.t('all (ISR)') },
    { value: '1', label: l10n.t('1 (leader only)') },
    { value: '0', label: l10n.t('0 (no response)') },
  ];
  const value = acks === 'all' || acks === '-1' ? '' : acks;
  const isKnown = known.some((option) => option.value === value);
  return dropdown({
    label: l10n.t('Acks'),
    value,
    options: isKnown ? known : [...known, { value, label: value }],
    onChoose: (selected) => changeDraft({ acks: selected }),
  });
}

/** Returns a hint about the risk of low acks, or about the partitions that the copies will go to. */
function getOptionHint({ draft, draftInfo }: FormInput): string {
  if (draft.acks === '0')
    return l10n.t(
      'acks=0: the broker sends no response, so delivery is not confirmed and the offset is unknown.',
    );
  if (draft.acks === '1')
    return l10n.t('acks=1: if the leader fails, messages that are not replicated yet are lost.');
  if (draft.topic === '') return '';
  if (draft.partition !== null) {
    return l10n.t('All messages go to partition {0}, regardless of the key.', draft.partition);
  }
  if (draftInfo?.topic === draft.topic && draftInfo.partitions === 1) return '';
  if (draft.key === '' && draft.keyFormat !== emptyFormat) {
    return l10n.t(
      'Without a key, copies go to all partitions in turn. A Java producer sends each batch to one partition.',
    );
  }
  if (getCopyPlan().key !== 'stays') return '';
  if (hasTemplate(draft.key))
    return l10n.t('The key contains a template, so each message can go to a different partition.');
  return l10n.t('All messages have the same key, so they go to the same partition, in order.');
}
