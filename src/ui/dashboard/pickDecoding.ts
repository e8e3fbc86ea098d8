/**
 * "Decode as…": asks for the schema of a topic's keys or values, among the files of the workspace and the
 * registry's subjects.
 */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { isProtobuf } from '../../client/schemas/frameBody.ts';
import { undecoded } from '../../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { SchemaCache } from '../../client/schemas/schemaCache.ts';
import { choicesPath, type SchemaChoice } from '../../client/schemas/topicChoices.ts';
import type { Side } from '../../schema/wire.ts';
import { browseForFile, findSchemaFiles, pickMessage } from '../schemaFiles/questions.ts';

interface Question {
  readonly topic: string;
  readonly side: Side;
  readonly registry: RegistryService | undefined;
  readonly protoPaths: readonly string[];
  /** What this person has chosen before. */
  readonly own: SchemaChoice | undefined;
  /** That, or the team's. */
  readonly current: SchemaChoice | undefined;
  /** Of the Protobuf schema in use. */
  readonly messages: readonly string[];
}

type Picked = SchemaChoice | 'automatic' | 'share';

interface Item extends vscode.QuickPickItem {
  /** May ask on; absent where the item only says something. */
  readonly pick?: () => Picked | Promise<Picked | undefined>;
}

/** undefined when the user turns back. */
export async function pickDecoding(question: Question): Promise<Picked | undefined> {
  const { topic, side } = question;
  const picker = vscode.window.createQuickPick<Item>();
  picker.title =
    side === 'key'
      ? vscode.l10n.t('Decode Keys of {0}', topic)
      : vscode.l10n.t('Decode Values of {0}', topic);
  picker.placeholder = vscode.l10n.t('Select a schema file or a subject');
  picker.matchOnDescription = true;
  picker.items = [...generalItems(question), ...(await fileItems(question))];
  picker.busy = true;
  // Files can be selected while a registry does not respond.
  void subjectItems(question).then((items) => {
    if (items.length > 0) picker.items = [...picker.items, ...items];
    picker.busy = false;
  });
  const item = await new Promise<Item | undefined>((resolve) => {
    picker.onDidAccept(() => picker.selectedItems[0]?.pick && resolve(picker.selectedItems[0]));
    picker.onDidHide(() => resolve(undefined));
    picker.show();
  });
  picker.dispose();
  return await item?.pick?.();
}

function generalItems({ own, current, messages }: Question): readonly Item[] {
  const items: Item[] = [
    {
      label: `${mark(own === undefined)} ${vscode.l10n.t('Automatic')}`,
      description: vscode.l10n.t('by {0}, or the schema ID in each message', choicesPath),
      pick: () => 'automatic',
    },
    {
      label: `${mark(own?.frame === 'none' && !own.file && !own.subject)} ${vscode.l10n.t('Do not decode')}`,
      pick: () => undecoded,
    },
  ];
  if (messages.length > 1) {
    const label = `$(symbol-structure) ${vscode.l10n.t('Another message type of this schema…')}`;
    items.push({ label, pick: () => withMessage(current ?? {}, messages) });
  }
  if (own !== undefined && vscode.workspace.workspaceFolders !== undefined) {
    items.push({
      label: `$(save) ${vscode.l10n.t('Save the current selection in {0}', choicesPath)}`,
      pick: () => 'share',
    });
  }
  return items;
}

async function fileItems(question: Question): Promise<readonly Item[]> {
  const found = await findSchemaFiles();
  const browse = async (): Promise<Picked | undefined> => {
    const uri = await browseForFile();
    return uri && (await checked(fileChoice(uri), question));
  };
  return [
    { label: vscode.l10n.t('schema files'), kind: vscode.QuickPickItemKind.Separator },
    ...found.map((uri) => ({
      label: `${mark(question.own?.file === uri.fsPath)} ${basename(uri.fsPath)}`,
      description: vscode.workspace.asRelativePath(uri).split('/').slice(0, -1).join('/'),
      pick: () => checked(fileChoice(uri), question),
    })),
    { label: `$(folder-opened) ${vscode.l10n.t('Browse…')}`, pick: browse },
  ];
}

/** The imports of a file of the workspace are looked for inside its folder. */
function fileChoice(uri: vscode.Uri): SchemaChoice {
  const root = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath;
  return { file: uri.fsPath, ...(root && { root }) };
}

async function subjectItems(question: Question): Promise<readonly Item[]> {
  const { registry, own } = question;
  if (registry === undefined) return [];
  const items = await registry.subjects().then(
    (subjects) =>
      subjects.toSorted().map((subject) => ({
        label: `${mark(own?.subject === subject)} ${subject}`,
        pick: () => checked({ subject }, question),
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

/** Says at once when the schema cannot be used, and asks for the message where it has several. */
async function checked(
  choice: SchemaChoice,
  { registry, protoPaths }: Question,
): Promise<Picked | undefined> {
  const lookup = await new SchemaCache({ registry, l10n: vscode.l10n }).chosen({ ...choice, protoPaths });
  if (lookup !== undefined && 'reason' in lookup) {
    void vscode.window.showErrorMessage(lookup.reason);
    return undefined;
  }
  const messages = lookup && isProtobuf(lookup.schema) ? lookup.schema.messages : [];
  return messages.length > 1 ? await withMessage(choice, messages) : choice;
}

async function withMessage(choice: SchemaChoice, messages: readonly string[]): Promise<Picked | undefined> {
  const message = await pickMessage(messages);
  return message === undefined ? undefined : { ...choice, message };
}

function mark(isCurrent: boolean): string {
  return isCurrent ? '$(check)' : '$(blank)';
}
