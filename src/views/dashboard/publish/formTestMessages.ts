/** Runs the Publish form's actions on test messages, and updates the form afterwards. */
import { keptMessagesPath } from '../../../base/files/projectPaths.ts';
import type { SavedMessage } from '../../../formats/messages/shape/declaredPayload.ts';
import { listMessageTypes } from '../../../formats/messages/shape/messageTypes.ts';
import type { Draft } from '../dashboardProtocol.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { DraftAdvisor } from './draftAdvisor.ts';
import type { PublishDependencies } from './publishDependencies.ts';
import type { PublishRequest } from './publishRequests.ts';

type Frame = Pick<DashboardFrame, 'post'>;
type Dependencies = Pick<PublishDependencies, 'testMessages' | 'formSchemas'>;
type TestMessageRequest = Extract<PublishRequest, { readonly type: 'keepDraft' | `${string}TestMessage` }>;

export class FormTestMessages {
  readonly #frame: Frame;
  readonly #deps: Dependencies;
  readonly #advisor: DraftAdvisor;

  constructor(frame: Frame, dependencies: Dependencies, advisor: DraftAdvisor) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#advisor = advisor;
  }

  handle(request: TestMessageRequest): Promise<void> {
    switch (request.type) {
      case 'keepDraft':
        return this.#keep(request.draft);
      case 'updateTestMessage':
        return this.#update(request.typeName, request.draft);
      case 'renameTestMessage':
        return this.#rename(request.topic, request.typeName);
      case 'removeTestMessage':
        return this.#remove(request.topic, request.typeName);
    }
  }

  async #keep(draft: Draft): Promise<void> {
    const { l10n } = this.#deps.formSchemas;
    const ids = this.#advisor.ids.listConstant(draft);
    const notes =
      ids.length === 0 ? [] : [l10n.t('Each send repeats {0}. For new IDs, use a template.', ids.join(', '))];
    // Beside an editor, a notification of VS Code would cover Publish.
    const name = await this.#deps.testMessages.keep(draft, (text) =>
      this.#frame.post({ type: 'keepConfirmation', text: [text, ...notes].join(' ') }),
    );
    const blocks = await this.#advisor.refreshSaved();
    if (name !== undefined) this.#postSaved(name, draft, blocks);
  }

  async #update(name: string, draft: Draft): Promise<void> {
    const isSaved = await this.#deps.testMessages.update(this.#getSaved(draft.topic, name), draft);
    const blocks = await this.#advisor.refreshSaved();
    if (isSaved) this.#postSaved(name, draft, blocks);
  }

  async #rename(topic: string, previousName: string): Promise<void> {
    const usedNames = this.#advisor.listSaved(topic)?.map(({ label }) => label);
    const name = await this.#deps.testMessages.rename(this.#getSaved(topic, previousName), usedNames);
    if (name !== undefined) this.#frame.post({ type: 'testMessageRenamed', topic, previousName, name });
  }

  async #remove(topic: string, name: string): Promise<void> {
    const isRemoved = await this.#deps.testMessages.remove(this.#getSaved(topic, name));
    await this.#advisor.refreshSaved(isRemoved);
  }

  #postSaved(name: string, draft: Draft, blocks: readonly SavedMessage[] | undefined): void {
    if (findSaved(blocks, name)?.text.topic !== draft.topic) return;
    this.#frame.post({ type: 'testMessageSaved', name, draft });
  }

  /** Returns the version that the form has received, so that an action never discards a newer one. */
  #getSaved(topic: string, name: string): SavedMessage {
    const saved = findSaved(this.#advisor.listSaved(topic), name);
    if (saved !== undefined) return saved;
    const { l10n } = this.#deps.formSchemas;
    throw new Error(
      l10n.t(
        '{0} no longer contains this version of the message. Select the message again.',
        keptMessagesPath,
      ),
    );
  }
}

function findSaved(saved: readonly SavedMessage[] | undefined, name: string): SavedMessage | undefined {
  return listMessageTypes({ payloads: [], saved }, undefined).find((type) => type.name === name)?.saved;
}
