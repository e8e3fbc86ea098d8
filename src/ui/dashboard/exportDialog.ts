/** Prompts for the messages to export, the format and the file, and returns a writer for that file. */
import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import * as vscode from 'vscode';
import { portableFileName } from '../../base/portableFileName.ts';
import { isTopicList } from '../../base/topicList.ts';
import type { ExportFormat, ExportTarget } from '../../dashboard/messages/exportRecords.ts';
import type { ExportChoices, ExportScope, OpenExport } from '../../dashboard/messages/runExport.ts';

interface ExportItem extends vscode.QuickPickItem {
  readonly scope: ExportScope;
  readonly format: ExportFormat;
}

/** Returns undefined if the user cancels. */
export async function chooseExport(choices: ExportChoices): Promise<OpenExport | undefined> {
  const choice = await vscode.window.showQuickPick(exportItems(choices), {
    title: vscode.l10n.t('Export Messages from {0}', choices.topic),
    placeHolder: vscode.l10n.t('Select what to export and the file format'),
  });
  if (choice === undefined) {
    return undefined;
  }
  const { scope, format } = choice;
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const file = portableFileName(`${isTopicList(choices.topic) ? 'messages' : choices.topic}.${format}`);
  const uri = await vscode.window.showSaveDialog({
    title: vscode.l10n.t('Export Messages from {0}', choices.topic),
    filters: { [formatNames[format]]: [format] },
    ...(folder === undefined ? {} : { defaultUri: vscode.Uri.joinPath(folder, file) }),
  });
  if (uri === undefined) {
    return undefined;
  }
  const writer = uri.scheme === 'file' ? streamWriter(uri.fsPath) : bufferedWriter(uri);
  return { ...writer, scope, format, name: vscode.workspace.asRelativePath(uri) };
}

function exportItems({ shown, all, selected }: ExportChoices): readonly ExportItem[] {
  const scopes: (readonly [ExportScope, string])[] = [
    ['shown', vscode.l10n.t('Messages shown ({0})', shown)],
    ...(all === shown ? [] : [['all', vscode.l10n.t('All loaded messages ({0})', all)] as const]),
    ...(selected === undefined
      ? []
      : [
          [
            'selected',
            vscode.l10n.t('This message: partition {0}, offset {1}', selected.partition, selected.offset),
          ] as const,
        ]),
  ];
  return scopes.flatMap(([scope, label]) => [
    { scope, format: 'json' as const, label, description: vscode.l10n.t('JSON') },
    {
      scope,
      format: 'jsonl' as const,
      label,
      description: vscode.l10n.t('JSON Lines, one message per line'),
    },
    { scope, format: 'csv' as const, label, description: vscode.l10n.t('CSV, for spreadsheets') },
  ]);
}

const formatNames: Readonly<Record<ExportFormat, string>> = { json: 'JSON', jsonl: 'JSON Lines', csv: 'CSV' };

type ExportWriter = ExportTarget & Pick<OpenExport, 'close'>;

function streamWriter(path: string): ExportWriter {
  const stream = createWriteStream(path);
  const done = finished(stream);
  done.catch(() => undefined); // `write` or `close` reports the error when it awaits `done`.
  return {
    write: async (text) => {
      if (!stream.write(text)) {
        await Promise.race([done, new Promise<void>((resolve) => stream.once('drain', resolve))]);
      }
    },
    close: async () => {
      stream.end();
      await done;
    },
  };
}

/**
 * VS Code's file system API cannot stream, so a file that is not local is buffered and written in one call.
 */
function bufferedWriter(uri: vscode.Uri): ExportWriter {
  const chunks: Buffer[] = [];
  return {
    write: async (text) => void chunks.push(Buffer.from(text)),
    close: async () => await vscode.workspace.fs.writeFile(uri, Buffer.concat(chunks)),
  };
}
