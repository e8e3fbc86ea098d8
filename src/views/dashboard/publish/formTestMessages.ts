/** Runs the Publish form's actions on test messages, and updates the form afterwards. */
import { keptMessagesPath } from '../../../base/projectPaths.ts';
import type { SavedMessage } from '../../../formats/messages/shape/declaredPayload.ts';
import { listMessageTypes } from '../../../formats/messages/shape/messageTypes.ts';
import type { Draft } from '../dashboardProtocol.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { DraftAdvisor } from './draftAdvisor.ts';
import type { PublishDependencies } from './publishDependencies.ts';

export class FormTestMessages {
  readonly #frame: DashboardFrame;
  readonly #deps: PublishDependencies;
  readonly #advisor: DraftAdvisor;

  constructor(frame: DashboardFrame, dependencies: PublishDependencies, advisor: DraftAdvisor) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#advisor = advisor;
  }

  async keep(draft: Draft): Promise<void> {
    const name = await this.#deps.testMessages.keep(draft, (previousName, newName) =>
      this.#frame.post({ type: 'testMessageRenamed', topic: draft.topic, previousName, name: newName }),
    );
    await this.#advisor.refreshSaved();
    if (name !== undefined) this.#frame.post({ type: 'testMessageSaved', name, draft });
  }

  async update(name: string, draft: Draft): Promise<void> {
    const isSaved = await this.#deps.testMessages.update(this.#getSaved(draft.topic, name), draft);
    await this.#advisor.refreshSaved();
    if (isSaved) this.#frame.post({ type: 'testMessageSaved', name, draft });
  }

  async rename(topic: string, previousName: string): Promise<void> {
    const name = await this.#deps.testMessages.rename(this.#getSaved(topic, previousName));
    if (name !== undefined) this.#frame.post({ type: 'testMessageRenamed', topic, previousName, name });
  }

  async remove(topic: string, name: string): Promise<void> {
    await this.#deps.testMessages.remove(this.#getSaved(topic, name));
    await this.#advisor.refreshSaved();
  }

  /** Returns the version that the form has received, so that an action never discards a newer one. */
  #getSaved(topic: string, name: string): SavedMessage {
    const saved = this.#advisor.listSaved(topic);
    const found = listMessageTypes({ payloads: [], saved }, undefined).find((type) => type.name === name);
    if (found?.saved !== undefined) return found.saved;
    const { l10n } = this.#deps.formSchemas;
    throw new Error(
      l10n.t(
        '{0} no longer contains this version of the message. Select the message again.',
        keptMessagesPath,
      ),
    );
  }
}
