/** Supplies lenses and hovers with Flow's results for the listener at a topic name. */
import type * as vscode from 'vscode';
import type { LocatedUse } from '../../analysis/workspace/control.ts';
import type { TopicReference, WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { listLatestGroupIds, type TopicSummary } from '../../views/sidebar/topicSummary.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';

interface ListenerState {
  readonly ownGroupId?: string | undefined;
  /** A service that runs without the listener's subscription. */
  readonly unsubscribedService?: string | undefined;
}

export class ListenerStates {
  readonly onDidChange: LiveFlow['onDidChange'];
  readonly #names: WorkspaceNames;
  readonly #flow: LiveFlow;
  readonly #listenersByTopic = new Map<string, TopicReference[]>();
  #indexedModel: WorkspaceModel | undefined;

  constructor(names: WorkspaceNames, flow: LiveFlow) {
    this.#names = names;
    this.#flow = flow;
    this.onDidChange = flow.onDidChange;
  }

  get(uri: vscode.Uri, use: LocatedUse | undefined, summary: TopicSummary | undefined): ListenerState {
    if (use?.role !== 'reads') return {};
    const all = this.#listListeners(use.name);
    // A listener in a library has one reference for each service.
    const own = all.filter(({ file, line }) => file === uri.fsPath && line === use.line);
    const { groups = [], folded = [] } = summary ?? {};
    // If the code names the group, a folded one belongs to another consumer of the service, such as a test.
    const groupIds = listLatestGroupIds(use.groupId?.kind === 'known' ? groups : [...groups, ...folded]);
    const { owners } = this.#flow;
    const [ownGroupId] = own.flatMap((listener) => owners.findListenerGroup(listener, groupIds, all) ?? []);
    if (ownGroupId !== undefined) return { ownGroupId };
    return { unsubscribedService: own.find((listener) => owners.isUnsubscribed(listener))?.service };
  }

  #listListeners(topic: string): readonly TopicReference[] {
    const { model } = this.#names.index;
    if (model !== this.#indexedModel) {
      this.#indexedModel = model;
      this.#listenersByTopic.clear();
      for (const reference of model.references)
        if (reference.act === 'reads') addTo(this.#listenersByTopic, reference.name, reference);
    }
    return this.#listenersByTopic.get(topic) ?? [];
  }
}

/** A topic name can be in a constant, away from the calls that use it. */
export function findNearestUse(
  uses: readonly LocatedUse[],
  name: string,
  line: number,
): LocatedUse | undefined {
  return uses
    .filter((use) => use.name === name && use.role !== undefined)
    .sort((a, b) => Math.abs(a.line - line) - Math.abs(b.line - line))[0];
}
