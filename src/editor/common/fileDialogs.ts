/** VS Code's dialogs for opening and saving a file, as the dashboard's host provides them. */
import { createReadStream, createWriteStream } from 'node:fs';
import { posix } from 'node:path';
import { finished } from 'node:stream/promises';
import * as vscode from 'vscode';
import type { FileDialogOptions, FileWriter, OpenedFile } from '../../views/dashboard/host/dashboardHost.ts';

type Writer = Omit<FileWriter, 'name'>;

export async function openFile(options: FileDialogOptions): Promise<OpenedFile | undefined> {
  const uri = (await vscode.window.showOpenDialog(toDialogOptions(options)))?.[0];
  if (uri === undefined) return undefined;
  const { size } = await vscode.workspace.fs.stat(uri);
  return {
    name: posix.basename(uri.path),
    path: uri.fsPath,
    sizeBytes: size,
    async *read() {
      if (uri.scheme === 'file') yield* createReadStream(uri.fsPath);
      else yield await vscode.workspace.fs.readFile(uri);
    },
  };
}

export async function saveFile(
  options: FileDialogOptions & { readonly name: string },
): Promise<FileWriter | undefined> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const uri = await vscode.window.showSaveDialog({
    ...toDialogOptions(options),
    ...(folder && { defaultUri: vscode.Uri.joinPath(folder, options.name) }),
  });
  if (uri === undefined) return undefined;
  const writer = uri.scheme === 'file' ? streamWriter(uri.fsPath) : bufferedWriter(uri);
  return { ...writer, name: vscode.workspace.asRelativePath(uri) };
}

function toDialogOptions({ title, filters }: FileDialogOptions) {
  const entries = Object.entries(filters).map(([name, extensions]): [string, string[]] => [
    name,
    [...extensions],
  ]);
  return { title, filters: Object.fromEntries(entries) };
}

function streamWriter(path: string): Writer {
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
function bufferedWriter(uri: vscode.Uri): Writer {
  const chunks: Buffer[] = [];
  return {
    write: async (text) => void chunks.push(Buffer.from(text)),
    close: async () => await vscode.workspace.fs.writeFile(uri, Buffer.concat(chunks)),
  };
}
