/**
 * The Decode As quick pick. It prompts for a format, a schema file or a subject for the keys, the values or
 * one header of a topic.
 */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { noDecodingChoice } from '../../client/formats/recordDecoder.ts';
import { isProtobuf } from '../../client/schemas/frameBody.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { SchemaCache } from '../../client/schemas/schemaCache.ts';
import { choicesPath, type RecordField, type SchemaChoice } from '../../client/schemas/topicChoices.ts';
import { formatValues } from '../../kafkaFile/vocabulary.ts';
import { isPlainFormat } from '../../messages/formats/decodeToJson.ts';
import { parseReadFormat } from '../../messages/formats/readFormats.ts';
import { windowKinds } from '../../messages/formats/windowedKey.ts';
import { browseForFile, findSchemaFiles, pickMessageType } from '../schemaFiles/pickers.ts';

interface DecodingOptions {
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

interface DecodingItem extends vscode.QuickPickItem {
  /**
   * Returns the selection, possibly after further prompts. Undefined for items that only show information.
   */
  readonly pick?: () => DecodingSelection | Promise<DecodingSelection | undefined>;
}

/** Returns undefined if the user cancels. */
export async function pickDecoding(options: DecodingOptions): Promise<DecodingSelection | undefined> {
  const { topic, side } = options;
  const isHeader = side !== 'key' && side !== 'value';
  const picker = vscode.window.createQuickPick<DecodingItem>();
  picker.title = isHeader
    ? vscode.l10n.t('Decode Header {0} of {1}', side.slice('header:'.length), topic)
    : side === 'key'
      ? vscode.l10n.t('Decode Keys of {0}', topic)
      : vscode.l10n.t('Decode Values of {0}', topic);
  picker.placeholder = isHeader
    ? vscode.l10n.t('Select a format')
    : vscode.l10n.t('Select a format, a schema file or a subject');
  picker.matchOnDescription = true;
  picker.items = [
    ...generalItems(options),
    ...(isHeader ? [] : await fileItems(options)),
    ...formatItems(options),
  ];
  picker.busy = true;
  // Subjects load in the background, so that files can be selected even if the registry does not respond.
  void subjectItems(isHeader ? { ...options, registry: undefined } : options).then((items) => {
    if (items.length > 0) picker.items = [...picker.items, ...items];
    picker.busy = false;
  });
  const item = await new Promise<DecodingItem | undefined>((resolve) => {
    picker.onDidAccept(() => picker.selectedItems[0]?.pick && resolve(picker.selectedItems[0]));
    picker.onDidHide(() => resolve(undefined));
    picker.show();
  });
  // The picker stays open until the next prompt replaces it. Closing it would return the focus to the
  // dashboard after a delay, and that would close the next prompt.
  picker.busy = true;
  try {
    return await item?.pick?.();
  } finally {
    picker.dispose();
  }
}

function generalItems({
  userChoice,
  current,
  messageTypes,
  detectedFormat,
}: DecodingOptions): readonly DecodingItem[] {
  const items: DecodingItem[] = [
    {
      label: `${checkIcon(userChoice === undefined)} ${vscode.l10n.t('Automatic')}`,
      description:
        detectedFormat === undefined
          ? vscode.l10n.t('by {0}, the schema ID in each message, or detection', choicesPath)
          : vscode.l10n.t('{0}, detected', detectedFormat),
      pick: () => 'automatic',
    },
    {
      label: `${checkIcon(userChoice?.frame === 'none' && !userChoice.file && !userChoice.subject)} ${vscode.l10n.t('Do not decode')}`,
      pick: () => noDecodingChoice,
    },
  ];
  if (messageTypes.length > 1) {
    const label = `$(symbol-structure) ${vscode.l10n.t('Another message type of this schema…')}`;
    items.push({ label, pick: () => withMessageType(current ?? {}, messageTypes) });
  }
  if (userChoice !== undefined && vscode.workspace.workspaceFolders !== undefined) {
    items.push({
      label: `$(save) ${vscode.l10n.t('Save the current selection in {0}', choicesPath)}`,
      pick: () => 'share',
    });
  }
  return items;
}

function formatItems({ side, userChoice, current }: DecodingOptions): readonly DecodingItem[] {
  const toItem = (format: string, description: string): DecodingItem => ({
    label: `${checkIcon(userChoice?.format === format)} ${format}`,
    description,
    pick: () => ({ format }),
  });
  const plainItems = [
    ...formatValues.flatMap(({ text, description = '' }) => {
      const parsed = parseReadFormat(text);
      return 'value' in parsed && isPlainFormat(parsed.value) ? toItem(text, vscode.l10n.t(description)) : [];
    }),
    ...['latin1', 'utf16le', 'base64'].map((encoding) => toItem(`string(${encoding})`, '')),
    toItem('protobuf-raw', vscode.l10n.t('Protobuf without a schema, with field numbers.')),
  ];
  const windowDescriptions = {
    windowed: vscode.l10n.t('Kafka Streams key with a time window.'),
    'session-windowed': vscode.l10n.t('Kafka Streams key with a session window.'),
    'windowed-changelog': vscode.l10n.t('Kafka Streams key in the changelog of a window store.'),
  };
  const windowItems = windowKinds.toReversed().map((kind) => ({
    label: `${checkIcon(userChoice?.format?.split('(')[0] === kind)} ${kind}…`,
    description: windowDescriptions[kind],
    pick: () => withWindow(kind, current),
  }));
  return [
    { label: vscode.l10n.t('formats'), kind: vscode.QuickPickItemKind.Separator },
    ...plainItems,
    ...(side === 'key' ? windowItems : []),
  ];
}

/** Prompts for the format of the key before the window. The current schema stays selected. */
async function withWindow(
  kind: string,
  current: SchemaChoice | undefined,
): Promise<DecodingSelection | undefined> {
  const items = [
    { label: vscode.l10n.t('Text, or a schema'), format: kind },
    ...['long', 'integer', 'short', 'uuid', 'msgpack', 'protobuf-raw'].map((label) => ({
      label,
      format: `${kind}(${label})`,
    })),
  ];
  const item = await vscode.window.showQuickPick(items, {
    placeHolder: vscode.l10n.t('Select the format of the key without its window'),
  });
  const { frame: _frame, ...schema } = current ?? {};
  return item && { ...schema, format: item.format };
}

async function fileItems(options: DecodingOptions): Promise<readonly DecodingItem[]> {
  const files = await findSchemaFiles();
  const browse = async (): Promise<DecodingSelection | undefined> => {
    const uri = await browseForFile();
    return uri && (await validateChoice(fileChoice(uri), options));
  };
  return [
    { label: vscode.l10n.t('schema files'), kind: vscode.QuickPickItemKind.Separator },
    ...files.map((uri) => ({
      label: `${checkIcon(options.userChoice?.file === uri.fsPath)} ${basename(uri.fsPath)}`,
      description: vscode.workspace.asRelativePath(uri).split('/').slice(0, -1).join('/'),
      pick: () => validateChoice(fileChoice(uri), options),
    })),
    { label: `$(folder-opened) ${vscode.l10n.t('Browse…')}`, pick: browse },
  ];
}

/** The imports of a workspace file are resolved within its workspace folder. */
function fileChoice(uri: vscode.Uri): SchemaChoice {
  const root = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath;
  return { file: uri.fsPath, ...(root && { root }) };
}

async function subjectItems(options: DecodingOptions): Promise<readonly DecodingItem[]> {
  const { registry, userChoice } = options;
  if (registry === undefined) return [];
  const items = await registry.subjects().then(
    (subjects) =>
      subjects.toSorted().map((subject) => ({
        label: `${checkIcon(userChoice?.subject === subject)} ${subject}`,
        pick: () => validateChoice({ subject }, options),
      })),
    (error: Error) => [
      { label: `$(warning) ${vscode.l10n.t('Cannot list the subjects')}`, detail: error.message },
    ],
  );
  return [
    { label: vscode.l10n.t('subjects, latest version'), kind: vscode.QuickPickItemKind.Separator },
    ...items,
  ];
}

/** Shows an error if the schema cannot be loaded. Prompts for the message type if the schema has several. */
async function validateChoice(
  choice: SchemaChoice,
  { registry, protoPaths }: DecodingOptions,
): Promise<DecodingSelection | undefined> {
  const lookup = await new SchemaCache({ registry, l10n: vscode.l10n }).getByChoice({
    ...choice,
    protoPaths,
  });
  if (lookup !== undefined && 'reason' in lookup) {
    void vscode.window.showErrorMessage(lookup.reason);
    return undefined;
  }
  const messageTypes = lookup && isProtobuf(lookup.schema) ? lookup.schema.messages : [];
  return messageTypes.length > 1 ? await withMessageType(choice, messageTypes) : choice;
}

async function withMessageType(
  choice: SchemaChoice,
  messageTypes: readonly string[],
): Promise<DecodingSelection | undefined> {
  const messageType = await pickMessageType(messageTypes);
  return messageType === undefined ? undefined : { ...choice, message: messageType };
}

function checkIcon(isCurrent: boolean): string {
  return isCurrent ? '$(check)' : '$(blank)';
}
