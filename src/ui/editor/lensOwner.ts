/**
 * Which extension shows lenses in `.kafka` files when "Tools for Apache Kafka" is installed, too: asked once,
 * remembered, and changed by a command. Its own commands and settings are never touched.
 */
import * as vscode from 'vscode';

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

  /** True when Eddy shows its lenses; until the user has chosen, the other extension keeps what it had. */
  get isEddy(): boolean {
    return !this.#hasOtherExtension || this.#globalState.get(storageKey) === 'eddy';
  }

  /** Asks, the first time both extensions meet in a `.kafka` file. */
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
    const question = vscode.l10n.t(
      'Eddy and Tools for Apache Kafka both show actions above the blocks of .kafka files. Which extension do you want to use?',
    );
    const choice = await vscode.window.showInformationMessage(question, eddyLabel, otherLabel);
    // Dismissing is an answer, too: the question is asked once.
    await this.#globalState.update(storageKey, choice === eddyLabel ? 'eddy' : 'other');
    this.#changed.fire();
    if (choice === eddyLabel && this.#hasOtherExtension) {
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
    if ((await vscode.window.showInformationMessage(message, show)) === show) {
      await vscode.commands.executeCommand('extension.open', otherExtension);
    }
  }
}
