/**
 * The Decode As picker. It prompts for a format, a schema file or a subject for the keys, the values or
 * one header of a topic.
 */
import { basename } from 'node:path';
import { noDecodingChoice } from '../../../../client/formats/recordDecoder.ts';
import { isProtobuf } from '../../../../client/schemas/frameBody.ts';
import type { RegistryService } from '../../../../client/schemas/registryService.ts';
import { SchemaCache } from '../../../../client/schemas/schemaCache.ts';
import {
  choicesPath,
  type RecordField,
  type SchemaChoice,
  withChosenMessage,
} from '../../../../client/schemas/topicChoices.ts';
import { formatValues } from '../../../../formats/kafkaFile/vocabulary.ts';
import { isPlainFormat } from '../../../../formats/messages/formats/decodeToJson.ts';
import { parseReadFormat } from '../../../../formats/messages/formats/readFormats.ts';
import { windowKinds } from '../../../../formats/messages/formats/windowedKey.ts';
import type { DashboardProject } from '../../dashboardInputs.ts';
import type { DashboardHost, PickEntry, PickItem } from '../../host/dashboardHost.ts';
import { pickMessageType } from '../../host/pickMessageType.ts';
import { findRootFolder, toDisplayPath } from '../../host/projectPaths.ts';

interface DecodingOptions {
  readonly host: DashboardHost;
  readonly project: Pick<DashboardProject, 'folders' | 'findSchemaFiles'>;
  readonly topic: string;
  readonly side: RecordField;
  readonly registry: RegistryService | undefined;
  readonly protoPaths: readonly string[];
  /** The user's previous choice. */
  readonly userChoice: SchemaChoice | undefined;
  /** The schema choice in effect. The user's choice overrides the workspace's choice. */
  readonly current: SchemaChoice | undefined;
  /** The message types of the Protobuf schema in use. */
  readonly messageTypes: readonly string[];
  readonly detectedFormat: string | undefined;
}

type DecodingSelection = SchemaChoice | 'automatic' | 'share';

/** Returns the selection of an item, possibly after further prompts. */
type Select = () => DecodingSelection | Promise<DecodingSelection | undefined>;
type DecodingEntry = PickEntry<Select>;

/** Returns undefined if the user cancels. */
export async function pickDecoding(options: DecodingOptions): Promise<DecodingSelection | undefined> {
  const { host, side } = options;
  const { l10n } = host;
  const isHeader = side !== 'key' && side !== 'value';
  const entries = [
    ...generalItems(options),
    ...(isHeader ? [] : await fileItems(options)),
    ...formatItems(options),
  ];
  const pickOptions = {
    title: pickerTitle(options),
    placeholder: isHeader ? l10n.t('Select a format') : l10n.t('Select a format, a schema file or a subject'),
    matchOnDescription: true,
    // Subjects load in the background, so that files can be selected even if the registry does not respond.
    moreEntries: subjectItems(isHeader ? { ...options, registry: undefined } : options),
  };
  const select = await host.pick(entries, pickOptions);
  return await select?.();
}

function pickerTitle({ host: { l10n }, topic, side }: DecodingOptions): string {
  if (side === 'key') return l10n.t('Decode Keys of {0}', topic);
  if (side === 'value') return l10n.t('Decode Values of {0}', topic);
  return l10n.t('Decode Header {0} of {1}', side.slice('header:'.length), topic);
}

function generalItems({
  host,
  project,
  userChoice,
  current,
  messageTypes,
  detectedFormat,
}: DecodingOptions): readonly DecodingEntry[] {
  const { l10n } = host;
  const items: DecodingEntry[] = [
    {
      icon: checkIcon(userChoice === undefined),
      label: l10n.t('Automatic'),
      description:
        detectedFormat === undefined
          ? l10n.t('by {0}, the schema ID in each message, or detection', choicesPath)
          : l10n.t('{0}, detected', detectedFormat),
      value: () => 'automatic',
    },
    {
      icon: checkIcon(userChoice?.frame === 'none' && !userChoice.file && !userChoice.subject),
      label: l10n.t('Do not decode'),
      value: () => noDecodingChoice,
    },
  ];
  if (messageTypes.length > 1) {
    const label = l10n.t('Another message type of this schema…');
    items.push({
      icon: 'symbol-structure',
      label,
      value: () => withMessageType(host, current ?? {}, messageTypes),
    });
  }
  if (userChoice !== undefined && project.folders().length > 0) {
    items.push({
      icon: 'save',
      label: l10n.t('Save the current selection in {0}', choicesPath),
      value: () => 'share',
    });
  }
  return items;
}

function formatItems({ host, side, userChoice, current }: DecodingOptions): readonly DecodingEntry[] {
  const { l10n } = host;
  const toItem = (format: string, description: string): PickItem<Select> => ({
    icon: checkIcon(userChoice?.format === format),
    label: format,
    description,
    value: () => ({ format }),
  });
  const plainItems = [
    ...formatValues.flatMap(({ text, description = '' }) => {
      const parsed = parseReadFormat(text);
      return 'value' in parsed && isPlainFormat(parsed.value) ? toItem(text, l10n.t(description)) : [];
    }),
    ...['latin1', 'utf16le', 'base64'].map((encoding) => toItem(`string(${encoding})`, '')),
    toItem('protobuf-raw', l10n.t('Protobuf without a schema, with field numbers.')),
  ];
  if (side === 'key' || side === 'value')
    plainItems.push(
      toItem('gzip', l10n.t('Data that the application has compressed.')),
      toItem('connect-json', l10n.t('JSON of Kafka Connect or Debezium, with readable decimals and dates.')),
    );
  const windowDescriptions = {
    windowed: l10n.t('Kafka Streams key with a time window.'),
    'session-windowed': l10n.t('Kafka Streams key with a session window.'),
    'windowed-changelog': l10n.t('Kafka Streams key in the changelog of a window store.'),
  };
  const windowItems = windowKinds.toReversed().map((kind) => ({
    icon: checkIcon(userChoice?.format?.split('(')[0] === kind),
    label: `${kind}…`,
    description: windowDescriptions[kind],
    value: () => withWindow(host, kind, current),
  }));
  return [{ separator: l10n.t('formats') }, ...plainItems, ...(side === 'key' ? windowItems : [])];
}

/** Prompts for the format of the key before the window. The current schema stays selected. */
async function withWindow(
  host: DashboardHost,
  kind: string,
  current: SchemaChoice | undefined,
): Promise<DecodingSelection | undefined> {
  const { l10n } = host;
  const items = [
    { label: l10n.t('Text, or a schema'), value: kind },
    ...['long', 'integer', 'short', 'uuid', 'msgpack', 'protobuf-raw'].map((label) => ({
      label,
      value: `${kind}(${label})`,
    })),
  ];
  const format = await host.pick(items, {
    placeholder: l10n.t('Select the format of the key without its window'),
  });
  const { frame: _frame, ...schema } = current ?? {};
  return format === undefined ? undefined : { ...schema, format };
}

async function fileItems(options: DecodingOptions): Promise<readonly DecodingEntry[]> {
  const { host, project, userChoice } = options;
  const { l10n } = host;
  const folders = project.folders();
  const select = (file: string) => {
    // The imports of a project's file are resolved within its root folder.
    const root = findRootFolder(folders, file);
    return validateChoice({ file, ...(root && { root }) }, options);
  };
  const browse = async (): Promise<DecodingSelection | undefined> => {
    const filters = { 'Avro, Protobuf, JSON Schema': ['avsc', 'proto', 'json'] };
    const file = await host.openFile({ title: l10n.t('Select a schema file'), filters });
    return file?.path === undefined ? undefined : await select(file.path);
  };
  const items = (await project.findSchemaFiles()).map(
    (file): DecodingEntry => ({
      icon: checkIcon(userChoice?.file === file),
      label: basename(file),
      description: toDisplayPath(folders, file).split('/').slice(0, -1).join('/'),
      value: () => select(file),
    }),
  );
  // A choice stores the file's path, which a browser does not reveal.
  if (host.code !== undefined) items.push({ icon: 'folder-opened', label: l10n.t('Browse…'), value: browse });
  return items.length === 0 ? [] : [{ separator: l10n.t('schema files') }, ...items];
}

async function subjectItems(options: DecodingOptions): Promise<readonly DecodingEntry[]> {
  const { registry, userChoice } = options;
  const { l10n } = options.host;
  if (registry === undefined) return [];
  const items = await registry.subjects().then(
    (subjects) =>
      subjects.toSorted().map((subject) => ({
        icon: checkIcon(userChoice?.subject === subject),
        label: subject,
        value: () => validateChoice({ subject }, options),
      })),
    (error: Error) => [
      { icon: 'warning', label: l10n.t('Cannot list the subjects'), detail: error.message, value: undefined },
    ],
  );
  return [{ separator: l10n.t('subjects, latest version') }, ...items];
}

/** Shows an error if the schema cannot be loaded. Prompts for the message type if the schema has several. */
async function validateChoice(
  choice: SchemaChoice,
  { host, registry, protoPaths }: DecodingOptions,
): Promise<DecodingSelection | undefined> {
  const lookup = await new SchemaCache({ registry, l10n: host.l10n }).getByChoice({
    ...choice,
    protoPaths,
  });
  if (lookup !== undefined && 'reason' in lookup) {
    void host.notify('error', lookup.reason);
    return undefined;
  }
  const messageTypes = lookup && isProtobuf(lookup.schema) ? lookup.schema.messages : [];
  return messageTypes.length > 1 ? await withMessageType(host, choice, messageTypes) : choice;
}

async function withMessageType(
  host: DashboardHost,
  choice: SchemaChoice,
  messageTypes: readonly string[],
): Promise<DecodingSelection | undefined> {
  const messageType = await pickMessageType(host, messageTypes);
  return messageType === undefined ? undefined : withChosenMessage(choice, messageType);
}

function checkIcon(isCurrent: boolean): string {
  return isCurrent ? 'check' : 'blank';
}
