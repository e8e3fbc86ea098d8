/**
 * The topics that have only producers or only consumers. They are computed across all workspace folders,
 * because the producer and the consumer may be in different folders.
 */
import * as vscode from 'vscode';
import { findMismatchedTopics } from '../../analysis/workspace/model/mismatchedTopics.ts';
import { oneSidedTopics } from '../../analysis/workspace/model/oneSidedTopics.ts';
import type { ServiceLocation, UsedTopic } from '../../analysis/workspace/model/topicMap.ts';
import type { TopicCounterpart } from '../../formats/naming/convention.ts';
import type { OneSidedUsage } from '../../formats/naming/usage.ts';

type OneSidedEntry = OneSidedUsage | (TopicCounterpart & { readonly uri: vscode.Uri });

export class OneSidedTopicIndex {
  #entries: ReadonlyMap<string, OneSidedEntry> = new Map();

  get(name: string): OneSidedEntry | undefined {
    return this.#entries.get(name);
  }

  getCounterpart(name: string): vscode.Location | undefined {
    const entry = this.#entries.get(name);
    if (typeof entry !== 'object') return undefined;
    return new vscode.Location(entry.uri, new vscode.Position(entry.line, 0));
  }

  /** Returns the names whose findings changed. */
  update(
    uses: readonly UsedTopic[],
    references: readonly (ServiceLocation & { readonly uri: vscode.Uri })[],
  ): ReadonlySet<string> {
    const previous = this.#entries;
    const current = new Map<string, OneSidedEntry>(oneSidedTopics(uses));
    for (const [topic, { name, act, line, uri }] of findMismatchedTopics(references)) {
      current.set(topic, { name, act, line, uri, file: vscode.workspace.asRelativePath(uri) });
    }
    this.#entries = current;
    const names = [...previous.keys(), ...current.keys()];
    return new Set(names.filter((name) => toKey(previous.get(name)) !== toKey(current.get(name))));
  }
}

function toKey(entry: OneSidedEntry | undefined): string | undefined {
  return typeof entry === 'object' ? `${entry.name} ${entry.act} ${entry.file}:${entry.line}` : entry;
}
