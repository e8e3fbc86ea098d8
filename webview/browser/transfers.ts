/** Runs the host's calls that need no dialog: downloads, the chunks of uploads, and the clipboard. */
import * as l10n from '@vscode/l10n';
import { errorMessage } from '../../src/base/errors.ts';
import type { CallResult, TransferCall } from '../../src/views/dashboard/host/browserProtocol.ts';
import { pageLifetime } from '../page/lifetime.ts';

/** The files that the user has selected, by the ID of their dialog. A `File` does not hold its content. */
export const uploads = pageLifetime.variable(new Map<number, File>());
const downloads = pageLifetime.variable(new Map<number, Blob[]>());
/** The browser needs the URL until it has started the download. */
const urlLifetimeMs = 60_000;

export async function runTransfer(call: TransferCall): Promise<CallResult> {
  try {
    return { text: (await transfer(call)) ?? '' };
  } catch (error) {
    if (call.kind !== 'copyText' && call.kind !== 'readClipboard') return { error: errorMessage(error) };
    if (error instanceof RangeError) return { error: error.message };
    return {
      error: l10n.t('The browser denied access to the clipboard. Allow it in the settings of this site.'),
    };
  }
}

async function transfer(call: TransferCall): Promise<string | undefined> {
  switch (call.kind) {
    case 'readFile':
      return await toBase64(uploads.value.get(call.file)?.slice(call.from, call.to) ?? new Blob());
    case 'writeFile':
      downloads.value.set(call.file, [...(downloads.value.get(call.file) ?? []), new Blob([call.text])]);
      return undefined;
    case 'download':
      download(new Blob(downloads.value.get(call.file), { type: 'application/octet-stream' }), call.name);
      downloads.value.delete(call.file);
      return undefined;
    case 'copyText':
      await navigator.clipboard.writeText(call.text);
      return undefined;
    case 'readClipboard': {
      const text = await navigator.clipboard.readText();
      if (text.length > call.maxLength)
        throw new RangeError(l10n.t('The text in the clipboard is too long.'));
      return text;
    }
  }
}

function toBase64(chunk: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '');
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(chunk);
  });
}

function download(content: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), urlLifetimeMs);
}
