/** DeleteShareGroupState: deletes the state of share partitions (KIP-932). */
import { api, array, int32, string, struct, uuid } from '../schema.ts';
import { changeResults } from './shareGroupState.ts';

export const deleteShareGroupStateApi = api({
  key: 86,
  name: 'DeleteShareGroupState',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    groupId: string(),
    topics: array(struct({ topicId: uuid(), partitions: array(struct({ partition: int32() })) })),
  }),
  response: changeResults,
});
