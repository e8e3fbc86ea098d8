/** A workspace for the Flow view, whose code a test can change. */

import type { ScanProgress } from '../../../../../src/analysis/workspace/control.ts';
import type { DeclaredTopic } from '../../../../../src/analysis/workspace/model/declaredTopic.ts';
import type { ServiceLocation } from '../../../../../src/analysis/workspace/model/topicMap.ts';
import {
  emptyModel,
  type WorkspaceModel,
} from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import type { FlowCode, FlowCodeSource } from '../../../../../src/views/dashboard/flow/flowCode.ts';

export class FakeFlowCode implements FlowCodeSource {
  readonly declaredTopics: DeclaredTopic[] = [];
  readonly opened: (readonly (string | undefined)[])[] = [];
  readCount = 0;
  progress: ScanProgress | undefined;
  readonly #changed = new Emitter();
  #code: FlowCode = {
    status: 'read',
    locations: [],
    serviceIds: [],
    mismatches: [],
    services: [],
    assignments: [],
    assignmentProblems: [],
  };

  readonly onDidChange = this.#changed.event;

  change(changes: Partial<FlowCode>): void {
    this.#code = { ...this.#code, ...changes };
    this.#changed.fire();
  }

  read(): FlowCode {
    this.readCount++;
    return this.#code;
  }

  getProgress(): ScanProgress | undefined {
    return this.progress;
  }

  getModel(): WorkspaceModel {
    return emptyModel;
  }

  getDeclarations() {
    return { declaredTopics: this.declaredTopics };
  }

  async open(...[service, { topic, group }]: Parameters<FlowCodeSource['open']>): Promise<void> {
    this.opened.push([service, topic, group]);
  }
}

export function use(service: string, act: ServiceLocation['act'], name: string): ServiceLocation {
  return { service, act, name, path: `${service}/main.ts`, line: 0 };
}
