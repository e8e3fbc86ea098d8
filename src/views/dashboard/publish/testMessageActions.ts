/** The prompts and notifications for test messages, which Messages and the Publish form share. */
import { errorMessage } from '../../../base/errors.ts';
import { keptMessagesPath } from '../../../base/files/projectPaths.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ProducerText } from '../../../formats/kafkaFile/producerText.ts';
import type { SavedMessage } from '../../../formats/messages/shape/declaredPayload.ts';
import { getDisplayName, getKeptLabel } from '../../../formats/messages/shape/keptMessage.ts';
import { omitCredentials, writeShareableBlock } from '../../../services/run/omitCredentials.ts';
import type { ConfirmOptions, DashboardHost } from '../host/dashboardHost.ts';
import { TestMessageFile } from './testMessageFile.ts';

type Host = Pick<DashboardHost, 'notify' | 'confirm' | 'input' | 'saveFile' | 'openDocument'> & {
  readonly l10n: Localizer;
};

export interface TestMessageDependencies {
  readonly testMessages: Pick<TestMessageActions, 'keep' | 'update' | 'rename' | 'remove' | 'saveSeparately'>;
}

/** The methods that edit test messages report failures to the user, and never reject. */
export class TestMessageActions {
  readonly #host: Host;
  readonly #getFolder: () => string | undefined;

  constructor(host: Host, getFolder: () => string | undefined) {
    this.#host = host;
    this.#getFolder = getFolder;
  }

  /**
   * Returns the name of the saved message.
   * @param showConfirmation Replaces the status line about a saved message.
   */
  async keep(original: ProducerText, showConfirmation?: (text: string) => void): Promise<string | undefined> {
    const { l10n } = this.#host;
    const { message, notes } = omitCredentials(original, [], l10n);
    const reportError = (error: unknown): void => void this.#host.notify('error', errorMessage(error));
    try {
      const { saved, isNew } = await this.#getFile().add(message);
      const notice = isNew
        ? l10n.t('Saved the test message "{0}" in {1}.', getDisplayName(saved), keptMessagesPath)
        : l10n.t('This message is already saved as "{0}" in {1}.', getDisplayName(saved), keptMessagesPath);
      const text = [notice, ...notes].join(' ');
      if (showConfirmation !== undefined) showConfirmation(text);
      else void this.#host.notify(notes.length === 0 ? 'status' : 'warning', text);
      return saved.label;
    } catch (error) {
      this.#offerSeparateFile(original, errorMessage(error)).catch(reportError);
      return undefined;
    }
  }

  /** Returns true if the message was replaced. */
  update(target: SavedMessage, original: ProducerText): Promise<boolean> {
    const { l10n } = this.#host;
    const { message, notes } = omitCredentials(original, target.text.headers, l10n);
    const name = getDisplayName(target);
    const question = l10n.t('Replace the test message "{0}" with the message in the form?', name);
    const effect = l10n.t(
      'This replaces its whole block in {0}, including options and comments.',
      target.site.path,
    );
    const detail = [effect, ...notes].join(' ');
    return this.#confirmEdit({ message: question, detail, actions: [l10n.t('Replace')] }, () =>
      this.#getFile(target.keptFolder).update(target, message),
    );
  }

  /** Returns true if the message was removed. */
  remove(target: SavedMessage): Promise<boolean> {
    const { l10n } = this.#host;
    const name = getDisplayName(target);
    const question = l10n.t('Remove the test message "{0}" from {1}?', name, target.site.path);
    return this.#confirmEdit({ message: question, actions: [l10n.t('Remove')] }, () =>
      this.#getFile(target.keptFolder).remove(target),
    );
  }

  /**
   * Returns the new name. After a failure, the prompt stays open with the typed name.
   * @param usedNames The names of the topic's blocks, including those in other files and workspace folders.
   */
  async rename(target: SavedMessage, usedNames: readonly string[] = []): Promise<string | undefined> {
    const { l10n } = this.#host;
    let newName: string | undefined;
    await this.#host.input({
      title: l10n.t('Name of the test message'),
      prompt: l10n.t(
        'The message named "{0}" is the default of this topic.',
        getKeptLabel(target.text.topic),
      ),
      value: target.label,
      validateOnAccept: async (text) => {
        try {
          await this.#getFile(target.keptFolder).rename(target, text.trim(), usedNames);
          newName = text.trim();
          return undefined;
        } catch (error) {
          return errorMessage(error);
        }
      },
    });
    return newName;
  }

  /** Opens the message as a new `.kafka` file. A host without an editor downloads it. */
  async saveSeparately(message: ProducerText): Promise<void> {
    const host = this.#host;
    const block = writeShareableBlock(message, host.l10n);
    if (host.openDocument !== undefined) return await host.openDocument('kafka', block);
    const title = host.l10n.t('Save as .kafka');
    const writer = await host.saveFile({ title, name: 'message.kafka', filters: { Kafka: ['kafka'] } });
    await writer?.write(block).finally(() => writer.close());
  }

  async #confirmEdit(
    question: Omit<ConfirmOptions, 'severity'>,
    edit: () => Promise<void>,
  ): Promise<boolean> {
    const { l10n } = this.#host;
    const choice = await this.#host.confirm({ severity: 'warning', ...question });
    if (choice === undefined) return false;
    try {
      await edit();
      return true;
    } catch (error) {
      void this.#host.notify('error', l10n.t('The test message was not changed. {0}', errorMessage(error)));
      return false;
    }
  }

  /** A tombstone or a large value cannot be a test message, but it is still a valid block. */
  async #offerSeparateFile(message: ProducerText, reason: string): Promise<void> {
    const { l10n } = this.#host;
    const notice = l10n.t('The test message was not saved. {0}', reason);
    const choice = await this.#host.notify('error', notice, l10n.t('Save as .kafka'));
    if (choice !== undefined) await this.saveSeparately(message);
  }

  #getFile(folder = this.#getFolder()): TestMessageFile {
    const { l10n } = this.#host;
    if (folder === undefined) throw new Error(l10n.t('Open the folder of your project first.'));
    return new TestMessageFile(folder, l10n);
  }
}
