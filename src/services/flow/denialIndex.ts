/** Applies the user's denials to live and remembered traffic. The model has applied them to the code. */
import type { WorkspaceDenial } from '../../analysis/workspace/model/denial.ts';
import type { FlowEdge } from './flowGraph.ts';
import { toEdgeId } from './flowIds.ts';

export class DenialIndex {
  readonly #topics = new Set<string>();
  readonly #arrows = new Set<string>();

  /** A denied service needs no entry. It is not in the model, so it owns no traffic. */
  constructor(denials: readonly WorkspaceDenial[] = []) {
    for (const denial of denials) {
      if (denial.kind === 'topic') this.#topics.add(denial.topic);
      if (denial.kind !== 'arrow' || denial.service === undefined) continue;
      const direction = denial.role === 'writes' ? 'publishes' : 'reads';
      this.#arrows.add(toEdgeId(denial.service, direction, denial.topic));
    }
  }

  /** @param service the name of a service of the workspace */
  has(service: string, direction: FlowEdge['direction'], topic: string): boolean {
    return this.#topics.has(topic) || this.#arrows.has(toEdgeId(service, direction, topic));
  }
}
