/** Adds, updates, renames and removes the test messages in a folder's `test-messages.kafka`. */
import { lstat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { keptMessagesPath } from '../../../base/files/projectPaths.ts';
import { readFile, writeFile } from '../../../base/files/retryingFs.ts';
import type { Localizer } from '../../../base/localizer.ts';
import {
  type ProducerText,
  planProducerText,
  writeProducerText,
} from '../../../formats/kafkaFile/producerText.ts';
import { mapSchemaPaths } from '../../../formats/kafkaFile/schemaUses.ts';
import type { SavedMessage } from '../../../formats/messages/shape/declaredPayload.ts';
import { findSavedMessages } from '../../../formats/messages/shape/findSavedMessages.ts';
import {
  appendKeptBlock,
  findUnusedLabel,
  getDisplayName,
  listProducerLabels,
  maxKeptFileBytes,
  removeKeptBlock,
  renameKeptBlock,
  replaceKeptBlock,
} from '../../../formats/messages/shape/keptMessage.ts';
import { localizeProblem } from '../../../services/run/formatRecord.ts';
import { toDisplayPath } from '../host/projectPaths.ts';

const maxNameLength = 300;

/** Edits run one at a time, because each page of `eddy ui` can edit the same file. */
const editQueue = new TaskQueue();

/** The methods reject with localized errors. */
export class TestMessageFile {
  readonly path: string;
  readonly #folder: string;
  readonly #l10n: Localizer;

  constructor(folder: string, l10n: Localizer) {
    this.path = join(folder, keptMessagesPath);
    this.#folder = folder;
    this.#l10n = l10n;
  }

  /** Saves the message with an unused name. If the file has an identical message, returns that one. */
  add(message: ProducerText): Promise<{ readonly saved: SavedMessage; readonly isNew: boolean }> {
    return this.#edit((previous) => {
      const { topic } = message;
      const existing = listMessages(previous, topic);
      const usedNames = [...listProducerLabels(previous, topic), ...existing.map(getDisplayName)];
      const label = findUnusedLabel(message, usedNames);
      const text = this.#prepare(message, label);
      const identical = existing.find((saved) => saved.label !== '' && isSameText(saved.text, text));
      if (identical !== undefined) return { content: previous, saved: identical, isNew: false };
      const content = appendKeptBlock(previous, text, label);
      const saved = listMessages(content, topic).find((added) => added.label === label);
      if (saved === undefined)
        throw new Error(this.#l10n.t('{0} has no room for another test message. Remove one first.', topic));
      return { content, saved, isNew: true };
    });
  }

  async update(target: SavedMessage, message: ProducerText): Promise<void> {
    const text = this.#prepare(message, target.label);
    await this.#edit((previous) => ({
      content: replaceKeptBlock(previous, this.#findLine(previous, target), text),
    }));
  }

  async rename(target: SavedMessage, name: string, usedNames: readonly string[]): Promise<void> {
    const l10n = this.#l10n;
    const { topic } = target.text;
    if (name === '' || name.length > maxNameLength || /[\r\n]/.test(name))
      throw new Error(l10n.t('Enter a name of 1 to {0} characters.', maxNameLength));
    await this.#edit((previous) => {
      const isUsed = usedNames.includes(name) || listProducerLabels(previous, topic).includes(name);
      if (name !== target.label && isUsed)
        throw new Error(l10n.t('Enter another name. {0} already has a test message with this name.', topic));
      return { content: renameKeptBlock(previous, this.#findLine(previous, target), name) };
    });
  }

  async remove(target: SavedMessage): Promise<void> {
    await this.#edit((previous) => ({
      content: removeKeptBlock(previous, this.#findLine(previous, target)),
    }));
  }

  /** The file can have changed since the target was read, so the line alone does not identify the block. */
  #findLine(content: string, target: SavedMessage): number {
    const l10n = this.#l10n;
    const matches = listMessages(content, target.text.topic).filter(
      ({ label, text }) => label === target.label && isSameText(text, target.text),
    );
    const found = matches.find(({ site }) => site.line === target.site.line) ?? matches[0];
    if (found === undefined)
      throw new Error(
        l10n.t('{0} no longer contains this version of the message. Select the message again.', this.path),
      );
    return found.site.line;
  }

  /** Returns the message as it will be read from its block. Throws if the block would not be offered. */
  #prepare(message: ProducerText, label: string): ProducerText {
    const l10n = this.#l10n;
    if (message.topic === '' || message.tombstone || message.value === '')
      throw new Error(l10n.t('It needs a topic and a value.'));
    const planned = planProducerText(message);
    if ('problems' in planned)
      throw new Error(planned.problems.map(({ problem }) => localizeProblem(problem, l10n)).join(' '));
    const block = writeProducerText(withRelativeSchemas(message, this.#folder), label);
    const [saved] = listMessages(block, message.topic);
    if (saved === undefined)
      throw new Error(l10n.t('It must be smaller than 64 KiB, and must not use variables.'));
    return saved.text;
  }

  #edit<Result extends { readonly content: string }>(change: (previous: string) => Result): Promise<Result> {
    return editQueue.run(() => rewriteFile(this.path, change, this.#l10n));
  }
}

function listMessages(content: string, topic: string): readonly SavedMessage[] {
  return findSavedMessages(topic, [{ path: keptMessagesPath, readText: () => content }]).saved ?? [];
}

function isSameText(left: ProducerText, right: ProducerText): boolean {
  return writeProducerText(left) === writeProducerText(right);
}

/** A decoded message names its schema file by an absolute path, which would not work on another machine. */
function withRelativeSchemas(message: ProducerText, folder: string): ProducerText {
  return mapSchemaPaths(message, (path) => (isAbsolute(path) ? toDisplayPath([folder], path) : path));
}

async function rewriteFile<Result extends { readonly content: string }>(
  file: string,
  change: (previous: string) => Result,
  l10n: Localizer,
): Promise<Result> {
  const sizeProblem = l10n.t('{0} would exceed 1 MB. Remove a block from it.', keptMessagesPath);
  const kindProblem = l10n.t('{0} must be a regular file in UTF-8.', keptMessagesPath);
  const stats = await lstat(file).catch(() => undefined);
  // A link can lead out of the project.
  if (stats?.isFile() === false) throw new Error(kindProblem);
  if (stats !== undefined && stats.size > maxKeptFileBytes) throw new Error(sizeProblem);
  const bytes = stats === undefined ? Buffer.alloc(0) : await readFile(file);
  const previous = bytes.toString();
  if (!bytes.equals(Buffer.from(previous))) throw new Error(kindProblem);
  const result = change(previous);
  const { content } = result;
  if (content === previous) return result;
  if (Buffer.byteLength(content) > maxKeptFileBytes) throw new Error(sizeProblem);
  await writeFile(file, content, { flag: stats === undefined ? 'wx' : 'w' });
  return result;
}
