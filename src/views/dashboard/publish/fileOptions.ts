/** The options of the file preview. They match the options of `eddy publish`. */

import type { Localizer } from '../../../base/localizer.ts';
import { commonEncodings, getEncodingName, type TextEncoding } from '../../../base/text/textEncoding.ts';
import type { TextReading } from '../../../client/produce/input/inputEncoding.ts';
import { decodeUtf8 } from '../../../formats/messages/bytes.ts';
import { parseSeparator } from '../../../formats/messages/csv/csvText.ts';
import {
  type InputFormat,
  inputFormats,
  isToolFormat,
  toolNames,
} from '../../../formats/messages/input/inputFormat.ts';
import {
  type MessageOverrides,
  parseHeaderOption,
} from '../../../formats/messages/input/messageOverrides.ts';
import {
  appendRemedies,
  type OptionTable,
  type OptionWording,
  type Remedy,
} from '../../../formats/messages/remedy.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

export interface FileOptions extends MessageOverrides {
  /** If undefined, the format is detected. */
  readonly format?: InputFormat | undefined;
  /** If undefined, a file without a byte order mark must be UTF-8. */
  readonly encoding?: TextEncoding | undefined;
  /** The separator of a table's cells. If undefined, it is detected. */
  readonly separator?: string | undefined;
  readonly padsRows?: boolean;
  readonly usesCurrentTime?: boolean;
  /** `SchemaTarget` describes the values. */
  readonly mapsSchemaIds?: boolean | undefined;
}

interface OptionRow {
  readonly label: string;
  /** Undefined if the option is not set. */
  readonly current: string | undefined;
  readonly detail: string;
  /** Returns the changes, or undefined if the user cancels. */
  edit(): Promise<FileOptions | undefined>;
}

interface TextOption extends Omit<OptionRow, 'edit'> {
  /** `text` is undefined if the user empties the input. */
  toChanges(text: string | undefined): FileOptions;
  /** If it returns false, `detail` is shown as the error. */
  isValid?(text: string): boolean;
}

export interface FileOptionsContext {
  readonly host: HostDialogs;
  readonly options: FileOptions;
  /** The format in use. Undefined if the file could not be read. */
  readonly format: InputFormat | undefined;
  readonly partitionCount: number | undefined;
  /** True for an editor's text, which has no encoding to select. */
  readonly isDecoded?: boolean | undefined;
}

/** Prompts for an option and its value. Returns all options, or undefined if the user cancels. */
export async function editFileOptions(context: FileOptionsContext): Promise<FileOptions | undefined> {
  const { host, options } = context;
  const items = listRows(context).map((row) => ({
    label: row.label,
    description: row.current ?? '',
    detail: row.detail,
    value: row,
  }));
  const selected = await host.pick(items, { title: host.l10n.t('Select an option to change') });
  const changes = await selected?.edit();
  return changes && { ...options, ...changes };
}

/** Returns one line for each option that is set. */
export function describeFileOptions(context: FileOptionsContext): readonly string[] {
  return listRows(context)
    .filter(({ current }) => current !== undefined)
    .map(({ label, current }) => `${label}: ${current}`);
}

/** Appends the remedies that the preview of a file offers. */
export function appendFileRemedies(
  text: string,
  remedies: readonly Remedy[] | undefined,
  l10n: Localizer,
): string {
  const toRow = (name: string, describeValue = (value?: string) => value): OptionWording => ({
    name,
    describeUse(value) {
      const path = [l10n.t('Options…'), name, describeValue(value)].filter((part) => part !== undefined);
      return l10n.t('select "{0}"', path.join(' > '));
    },
  });
  const toFrame = (frame: string): OptionWording => ({
    name: 'frame',
    describeUse: () => l10n.t('give the topic a schema file and "frame": "{0}" in .eddy/schemas.json', frame),
  });
  const describeFormat = (name?: string): string | undefined => {
    const format = inputFormats.find((candidate) => candidate === name);
    return format && describeInputFormat(format, l10n);
  };
  // Publish Without Encoding is a button of the notification, so the text does not repeat it.
  const options: OptionTable = {
    format: toRow(l10n.t('File format'), describeFormat),
    encoding: toRow(l10n.t('Text encoding')),
    separator: toRow(l10n.t('Column separator'), () => undefined),
    'pad-rows': toRow(l10n.t('Short rows')),
    'key-separator': toRow(l10n.t('Key separator')),
    'parse-headers': toRow(l10n.t('Headers in lines')),
    'null-marker': toRow(l10n.t('Null marker')),
    'schema-id': toFrame('confluent'),
    'no-schema-id': toFrame('none'),
    'map-schema-ids': toRow(l10n.t('Schema IDs'), () => describeMapping(true, l10n)),
    'no-map-schema-ids': toRow(l10n.t('Schema IDs'), () => describeMapping(false, l10n)),
    partition: toRow(l10n.t('Partition')),
    'key-format': undefined,
    'key-schema': undefined,
    'key-message': undefined,
    'value-format': undefined,
    'value-schema': undefined,
    'value-message': undefined,
    'header-format': undefined,
    'schema-registry': undefined,
    register: undefined,
    partitioner: undefined,
    'keep-partition': undefined,
    compression: undefined,
    where: undefined,
    key: undefined,
    headers: undefined,
    'allow-mismatch': undefined,
  };
  return appendRemedies(text, remedies, options, l10n);
}

function listRows(context: FileOptionsContext): readonly OptionRow[] {
  const { host, options, format = options.format, partitionCount = 1 } = context;
  const { l10n } = host;
  const encodingRow: OptionRow = {
    label: l10n.t('Text encoding'),
    current: options.encoding && getEncodingName(options.encoding),
    detail: l10n.t('Select it if the characters look wrong.'),
    edit: () => pickEncoding(host, options.encoding),
  };
  return [
    {
      label: l10n.t('File format'),
      current: format && describeInputFormat(format, l10n),
      detail: l10n.t("JSON, CSV, text, or another tool's export."),
      edit: () => pickFormat(host, format),
    },
    ...(context.isDecoded ? [] : [encodingRow]),
    toTextRow(host, {
      label: l10n.t('Column separator'),
      current: options.separator?.replace('\t', '\\t'),
      detail: l10n.t('Enter the character between the cells of a table. {0} is a tab.', '\\t'),
      isValid: (text) => parseSeparator(text) !== undefined,
      toChanges: (text = '') => ({ separator: parseSeparator(text) }),
    }),
    {
      label: l10n.t('Short rows'),
      current: options.padsRows ? l10n.t('last cells are empty') : undefined,
      detail: l10n.t('Switch on if the rows of a table omit their empty last cells.'),
      edit: async () => ({ padsRows: !options.padsRows }),
    },
    ...listKeyOptions(options, l10n).map((option) => toTextRow(host, option)),
    ...listHeaderOptions(options, l10n).map((option) => toTextRow(host, option)),
    toTextRow(host, {
      label: l10n.t('Partition'),
      current: options.partition?.toString(),
      detail: l10n.t('Enter a partition from 0 to {0} for all messages.', partitionCount - 1),
      isValid: (text) => /^\d+$/.test(text) && Number(text) < partitionCount,
      toChanges: (text) => ({ partition: text === undefined ? undefined : Number(text) }),
    }),
    {
      label: l10n.t('Timestamp'),
      current: options.usesCurrentTime ? l10n.t('current time') : undefined,
      detail: l10n.t("Switch between the file's timestamps and the current time."),
      edit: async () => ({ usesCurrentTime: !options.usesCurrentTime }),
    },
    {
      label: l10n.t('Schema IDs'),
      current: options.mapsSchemaIds === undefined ? undefined : describeMapping(options.mapsSchemaIds, l10n),
      detail: l10n.t('For an export from a cluster with another registry.'),
      edit: () => pickMapping(host, options.mapsSchemaIds),
    },
    {
      label: l10n.t('Headers in lines'),
      current: options.parsesHeaders ? l10n.t('at the start of each line') : undefined,
      detail: l10n.t("Switch on if each line starts with headers, as in Kafka's console tools."),
      edit: async () => ({ parsesHeaders: !options.parsesHeaders }),
    },
    toTextRow(host, {
      label: l10n.t('Null marker'),
      current: options.nullMarker,
      detail: l10n.t('Enter the text that means null in a line with a key or headers.'),
      toChanges: (nullMarker) => ({ nullMarker }),
    }),
  ];
}

/** A key has one source, so setting one option removes the others. */
function listKeyOptions(options: FileOptions, l10n: Localizer): readonly TextOption[] {
  const noKey = { key: undefined, keyField: undefined, keySeparator: undefined };
  const create = (name: keyof typeof noKey, label: string, detail: string): TextOption => ({
    label,
    detail,
    current: options[name],
    toChanges: (text) => (text === undefined ? { [name]: undefined } : { ...noKey, [name]: text }),
  });
  return [
    create('key', l10n.t('Key'), l10n.t('Enter one key for all messages.')),
    create(
      'keyField',
      l10n.t('Key field'),
      l10n.t('Enter the column or field that has the key, such as customer.id.'),
    ),
    create(
      'keySeparator',
      l10n.t('Key separator'),
      l10n.t('Enter the text between key and value in each line. {0} is a tab.', '\\t'),
    ),
  ];
}

/** Returns an option for each header, and one that adds a header. */
function listHeaderOptions({ headers = [] }: FileOptions, l10n: Localizer): readonly TextOption[] {
  return [...headers, undefined].map((header, index) => ({
    label: header === undefined ? l10n.t('Add header') : l10n.t('Header'),
    current: header && `${header.key}=${decodeUtf8(header.value ?? new Uint8Array())}`,
    detail: l10n.t('Enter a header for all messages as NAME=VALUE.'),
    isValid: (text) => parseHeaderOption(text) !== undefined,
    toChanges(text = '') {
      const edited = [...headers.slice(0, index), parseHeaderOption(text), ...headers.slice(index + 1)];
      return { headers: edited.filter((entry) => entry !== undefined) };
    },
  }));
}

function toTextRow(host: HostDialogs, option: TextOption): OptionRow {
  const { label, current = '', detail, isValid = () => true, toChanges } = option;
  return {
    ...option,
    async edit() {
      const entered = await host.input({
        title: label,
        prompt: detail,
        value: current,
        placeholder: host.l10n.t('Leave empty to remove this option'),
        validate: (text) =>
          text === '' || isValid(text) ? undefined : { severity: 'error', message: detail },
      });
      return entered === undefined ? undefined : toChanges(entered || undefined);
    },
  };
}

/** These options make the reader split lines, so they would override another format. */
const noLineOptions: FileOptions = { keySeparator: undefined, parsesHeaders: false, nullMarker: undefined };

async function pickFormat(
  host: HostDialogs,
  current: InputFormat | undefined,
): Promise<FileOptions | undefined> {
  const { l10n } = host;
  const items = [undefined, ...inputFormats].map((format) => ({
    label: format === undefined ? l10n.t('Detect automatically') : describeInputFormat(format, l10n),
    value: format === 'text' ? { format } : { ...noLineOptions, format },
    icon: format === current ? 'check' : 'blank',
    isSelected: format === current,
  }));
  return await host.pick(items, { title: l10n.t('File format') });
}

/** @param readings the readings of a line that is not UTF-8 */
export async function pickEncoding(
  host: HostDialogs,
  current: TextEncoding | undefined,
  readings: readonly TextReading[] = [],
): Promise<FileOptions | undefined> {
  const { l10n } = host;
  const examples = new Map(readings.map(({ encoding, example }) => [encoding, example]));
  const checked = examples.size > 0 ? undefined : (current ?? 'utf8');
  const items = [...new Set([...examples.keys(), ...commonEncodings])].map((encoding) => ({
    // The picker filters by label, and Windows and the manual use the name CP949.
    label: encoding === 'euckr' ? 'EUC-KR (CP949)' : getEncodingName(encoding),
    description: examples.get(encoding) ?? '',
    value: { encoding: encoding === 'utf8' ? undefined : encoding },
    icon: encoding === checked ? 'check' : 'blank',
    isSelected: encoding === checked,
  }));
  const title =
    examples.size > 0 ? l10n.t('Select the encoding that shows the text correctly') : l10n.t('Text encoding');
  return await host.pick(items, { title });
}

async function pickMapping(
  host: HostDialogs,
  current: boolean | undefined,
): Promise<FileOptions | undefined> {
  const items = [undefined, true, false].map((mapsSchemaIds) => ({
    label: describeMapping(mapsSchemaIds, host.l10n),
    value: { mapsSchemaIds },
    icon: mapsSchemaIds === current ? 'check' : 'blank',
    isSelected: mapsSchemaIds === current,
  }));
  return await host.pick(items, { title: host.l10n.t('Schema IDs') });
}

function describeMapping(mapsSchemaIds: boolean | undefined, l10n: Localizer): string {
  if (mapsSchemaIds === undefined) return l10n.t('Use the IDs of this registry');
  if (mapsSchemaIds) return l10n.t('Use the IDs of this registry, even if fields are lost');
  return l10n.t('Keep the exported IDs');
}

function describeInputFormat(format: InputFormat, l10n: Localizer): string {
  if (isToolFormat(format)) return toolNames[format];
  const labels = {
    json: l10n.t('JSON messages with key and value'),
    values: l10n.t('Objects or rows, each sent whole'),
    csv: 'CSV',
    'csv-messages': l10n.t('CSV messages with key and value'),
    text: l10n.t('Text, one message per line'),
    whole: l10n.t('The whole file as one message'),
  };
  return labels[format];
}
