/**
 * Tracks which extension shows code lenses in `.kafka` files if "Tools for Apache Kafka" is also installed.
 * The user is prompted once, and can change the choice with a command. The other extension's commands and
 * settings are never modified.
 */
import * as vscode from 'vscode';
import { showNotice } from '../common/showNotice.ts';

const otherExtension = 'jeppeandersen.vscode-kafka';
const storageKey = 'eddy.kafkaFile.lensOwner';

export class LensOwner implements vscode.Disposable {
  readonly #globalState: vscode.Memento;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #subscription: vscode.Disposable;
  #isPrompting = false;

  readonly onDidChange = this.#changed.event;

  constructor(globalState: vscode.Memento) {
    this.#globalState = globalState;
    this.#subscription = vscode.extensions.onDidChange(() => this.#changed.fire());
  }

  /**
   * Whether Eddy shows its lenses. If both extensions are installed, this is false until the user chooses
   * Eddy.
   */
  get isEddy(): boolean {
    return !this.#hasOtherExtension || this.#globalState.get(storageKey) === 'eddy';
  }

  /** Prompts if both extensions are installed and the user has not chosen yet. */
  async promptOnce(): Promise<void> {
    if (this.#hasOtherExtension && this.#globalState.get(storageKey) === undefined && !this.#isPrompting) {
      this.#isPrompting = true;
      await this.prompt();
      this.#isPrompting = false;
    }
  }

  async prompt(): Promise<void> {
    const eddyLabel = vscode.l10n.t('Eddy');
    const otherLabel = vscode.l10n.t('Tools for Apache Kafka');
    if (!this.#hasOtherExtension) {
      const message = vscode.l10n.t(
        'Eddy shows the actions in .kafka files. There is no other choice, because {0} is not installed or is disabled.',
        otherLabel,
      );
      return void showNotice('info', message);
    }
    const question = vscode.l10n.t(
      'Eddy and Tools for Apache Kafka both show actions above the blocks of .kafka files. Which extension do you want to use?',
    );
    const choice = await showNotice('info', question, eddyLabel, otherLabel);
    // Dismissing the prompt counts as a choice, so that it is shown only once.
    await this.#globalState.update(storageKey, choice === eddyLabel ? 'eddy' : 'other');
    this.#changed.fire();
    if (choice === eddyLabel) {
      await this.#explainHowToDisable(otherLabel);
    }
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#changed.dispose();
  }

  get #hasOtherExtension(): boolean {
    return vscode.extensions.getExtension(otherExtension) !== undefined;
  }

  async #explainHowToDisable(name: string): Promise<void> {
    const show = vscode.l10n.t('Show Extension');
    const message = vscode.l10n.t(
      'Eddy now shows its actions in .kafka files. To hide the actions of {0}, disable that extension in this workspace.',
      name,
    );
    if ((await showNotice('info', message, show)) === show) {
      await vscode.commands.executeCommand('extension.open', otherExtension);
    }
  }
}
