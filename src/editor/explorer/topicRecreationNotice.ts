/** Warns once if a topic that the user deleted is created again, and names the client that caused it. */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import { RecreatedTopicDetector } from '../../services/clusters/live/recreatedTopicDetector.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { showNotice } from '../common/showNotice.ts';

export class TopicRecreationNotice implements vscode.Disposable {
  readonly #live: LiveCluster;
  readonly #clusters: ClusterAccess;
  readonly #detector = new RecreatedTopicDetector();
  readonly #disposables = new DisposableStore();

  constructor(live: LiveCluster, clusters: ClusterAccess) {
    this.#live = live;
    this.#clusters = clusters;
    this.#disposables.addAll(
      clusters.onDidChange(() => this.#detector.clear()),
      live.onDidChange(() => {
        const ownTopics = clusters.current?.service.ownTopics;
        if (live.cluster === undefined || ownTopics === undefined) return;
        const events = clusters.embedded?.events.events;
        for (const { topic, client } of this.#detector.detect(live.cluster.topics, ownTopics, events)) {
          void showNotice(
            'warning',
            client === undefined
              ? vscode.l10n.t('The topic {0} exists again, with another topic ID.', topic)
              : vscode.l10n.t(
                  'Client {1} recreated the topic {0}. To delete it permanently, stop that client first.',
                  topic,
                  client,
                ),
          );
        }
      }),
    );
  }

  /** Must be called before the topics are deleted. */
  trackDeletion(names: readonly string[]): void {
    const events = this.#clusters.embedded?.events.events;
    this.#detector.recordDeleted(names, this.#live.cluster?.topics ?? [], events);
  }

  dispose(): void {
    this.#disposables.dispose();
  }
}
