/** Decides which messages the text of an editor contains, and prompts if there are two ways to read it. */
import type { Localizer } from '../../../base/localizer.ts';
import { ChunkVerifier } from '../../../client/produce/input/chunkVerifier.ts';
import { AmbiguousFieldsError } from '../../../client/produce/input/inputWarner.ts';
import { readMessageBatches } from '../../../client/produce/input/messageReader.ts';
import { decodeUtf8 } from '../../../formats/messages/bytes.ts';
import { formatOfName } from '../../../formats/messages/input/inputFormat.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { HostDialogs, OpenedFile, PickItem } from '../host/dashboardHost.ts';

export interface TextValue {
  /** The first line, starting at 1. */
  readonly line: number;
  readonly text: string;
}

/**
 * - `messages`: an export, whose messages have their own keys and headers.
 * - `objects`: each JSON object is a value.
 * - `whole`: the user has chosen to send either of these unchanged.
 * - `plain`: the text can only be sent unchanged.
 */
export type TextLayout =
  | { readonly kind: 'messages' }
  | { readonly kind: 'objects' | 'whole' | 'plain'; readonly values: readonly TextValue[] };

interface TextInspection {
  isExport: boolean;
  /** Empty unless the text consists of JSON objects. */
  objects: TextValue[];
  readonly warnings: string[];
  error?: LineError;
}

/**
 * Returns undefined if the user cancels.
 * @param file contains `texts`, separated by line breaks
 * @param lastKind the previous choice for this file, which is used without a prompt while it applies
 * @throws {LineError} if a file that was published as several messages has become invalid
 */
export async function chooseTextLayout(
  host: HostDialogs,
  file: OpenedFile,
  texts: readonly string[],
  lastKind: TextLayout['kind'] | undefined,
): Promise<TextLayout | undefined> {
  const { l10n } = host;
  const whole: TextLayout = { kind: 'whole', values: numberTexts(texts) };
  if (lastKind === 'whole') return whole;
  const { isExport, objects, warnings, error } = await inspectText(file, l10n);
  const wasSplit = lastKind === 'messages' || lastKind === 'objects';
  if (error !== undefined && wasSplit) throw error;
  const isBrokenExport =
    error !== undefined && texts.some((text) => text.includes('"key"') && text.includes('"value"'));
  const minObjects = lastKind === 'objects' ? 1 : 2;
  const title = l10n.t('Select how to publish the text');
  const wholeLabel =
    texts.length === 1 ? l10n.t('The whole text as one value') : l10n.t('Each selection as one value');
  let detected: PickItem<TextLayout>;
  if (isExport || isBrokenExport || error instanceof AmbiguousFieldsError) {
    detected = { label: l10n.t('Messages with their own keys and headers'), value: { kind: 'messages' } };
  } else if (error === undefined && texts.length === 1 && objects.length >= minObjects) {
    const label = l10n.t('{0} messages, one per JSON object', l10n.count(objects.length));
    detected = { label, detail: warnings.join(' '), value: { kind: 'objects', values: objects } };
  } else {
    const plain: TextLayout = { ...whole, kind: 'plain' };
    if (!wasSplit) return plain;
    return await host.pick([{ label: wholeLabel, detail: warnings.join(' '), value: plain }], { title });
  }
  if (detected.value?.kind === lastKind) return detected.value;
  return await host.pick([detected, { label: wholeLabel, value: whole }], { title });
}

function numberTexts(texts: readonly string[]): readonly TextValue[] {
  const values: TextValue[] = [];
  let line = 1;
  for (const text of texts) {
    values.push({ line, text });
    line += text.split('\n').length;
  }
  return values;
}

/** Reads only the start of an export, and stops at the first value that is not an object. */
async function inspectText(file: OpenedFile, l10n: Localizer): Promise<TextInspection> {
  const inspection: TextInspection = { isExport: false, objects: [], warnings: [] };
  let isText = false;
  const batches = readMessageBatches(new ChunkVerifier().read(file.read()), {
    // A CSV file is an export only if its header shows that, so its extension must not decide.
    fileName: formatOfName(file.name) === 'csv' ? '' : file.name,
    encoders: undefined,
    l10n,
    onWarning: (text) => inspection.warnings.push(text),
    onFormat(format) {
      isText = format === 'text' || format === 'whole';
      inspection.isExport = !isText && format !== 'values';
    },
  });
  try {
    for await (const batch of batches) {
      if (inspection.isExport || isText) break;
      for (const { line, value } of batch) {
        const text = value && decodeUtf8(value).trim();
        if (!text?.startsWith('{')) return { ...inspection, objects: [] };
        inspection.objects.push({ line, text });
      }
    }
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    inspection.error = error;
  }
  return inspection;
}
