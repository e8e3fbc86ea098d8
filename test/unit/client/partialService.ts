/** Lets a fake implement only the operations that its test uses. */
import type { ClusterService } from '../../../src/client/clusterService.ts';

type PartialService = Partial<Omit<ClusterService, 'admin'>> & {
  readonly admin?: Partial<ClusterService['admin']>;
};

export function partialService(service: PartialService): ClusterService {
  return service as ClusterService;
}
